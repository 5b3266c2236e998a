package io.kha.internal.userfiles;

import io.kha.Secret;
import io.kha.internal.pki.PemText;
import java.util.Map;

/** The reference by which a setting got its content. */
public record ContentOrigin(String where, Object content, Map<String, String> reference) {
    public boolean gave(Object secret) {
        return content.equals(secret)
                || (content instanceof Secret key && PemText.of(key).equals(secret));
    }
}
