package io.kha.internal.render;

import freemarker.core.PlainTextOutputFormat;
import freemarker.core.TemplateClassResolver;
import freemarker.template.Configuration;
import freemarker.template.Template;
import freemarker.template.TemplateExceptionHandler;
import io.kha.internal.util.Resources;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Locale;

/** Reads the resource files of this package, as plain text or as templates. A missing variable of a template is an error. */
public final class Templates {
    private static final Configuration CONFIGURATION = configuration();

    private Templates() {}

    /** The text of a file. */
    public static String text(String name) {
        return Resources.text(Templates.class, name);
    }

    /** Reads a template, {@code .ftl}. */
    static Template parse(String name) {
        try {
            return new Template(name, text(name + ".ftl"), CONFIGURATION);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Configuration configuration() {
        var configuration = new Configuration(Configuration.VERSION_2_3_34);
        configuration.setLocale(Locale.ROOT);
        configuration.setNumberFormat("computer");
        configuration.setBooleanFormat("c");
        configuration.setOutputFormat(PlainTextOutputFormat.INSTANCE);
        configuration.setTemplateExceptionHandler(TemplateExceptionHandler.RETHROW_HANDLER);
        configuration.setLogTemplateExceptions(false);
        configuration.setFallbackOnNullLoopVariable(false);
        configuration.setNewBuiltinClassResolver(TemplateClassResolver.ALLOWS_NOTHING_RESOLVER);
        return configuration;
    }
}
