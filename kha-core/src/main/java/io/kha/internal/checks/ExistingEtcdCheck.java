package io.kha.internal.checks;

import io.kha.Etcd;
import io.kha.ExistingEtcd;
import io.kha.Kubeadm;
import io.kha.internal.model.Draft;
import io.kha.internal.pki.BadPemException;
import io.kha.internal.pki.CertificateText;
import io.kha.internal.pki.LeafCheck;
import io.kha.internal.pki.Lifetimes;
import io.kha.internal.remedy.KeyEdits;
import io.kha.internal.remedy.Remedies;
import io.kha.internal.remedy.Remedy;
import io.kha.internal.userfiles.ReadErrors;
import io.kha.internal.util.Ip;
import io.kha.internal.util.NameForms;
import io.kha.internal.util.Shown;
import java.time.Instant;
import java.util.HashSet;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Checks the way to an etcd that kha does not run, and refuses settings that need kha's own. */
record ExistingEtcdCheck(Instant now) implements Check {
    private static final String WHERE = "etcd.existing";
    private static final Pattern URL = Pattern.compile("https://(?:\\[([0-9a-fA-F:]+)]|([\\w.-]+)):(\\d{1,5})");

    @Override
    public void check(Draft draft, Findings findings) {
        draft.etcd().existing().ifPresent(etcd -> {
            endpoints(etcd, draft, findings);
            files(etcd, findings);
            etcd.credentials().ifPresent(given -> credentials(etcd, given, findings));
            others(etcd, draft, findings);
        });
    }

    private static Optional<String> host(String url) {
        var parts = URL.matcher(url);
        return parts.matches()
                ? Optional.of(Ip.canonical(parts.group(parts.group(1) == null ? 2 : 1)))
                        .filter(host -> Ip.address(host).isPresent() || NameForms.dnsName(host))
                : Optional.empty();
    }

    private static void endpoints(ExistingEtcd etcd, Draft draft, Findings findings) {
        var example = "https://10.0.0.21:2379";
        if (etcd.endpoints().isEmpty()) {
            findings.error(
                    WHERE + ".endpoints",
                    "no member is named for the existing etcd cluster",
                    "give the members' URLs, such as " + example);
        }
        var named = new HashSet<String>();
        for (int i = 0; i < etcd.endpoints().size(); i++) {
            var url = etcd.endpoints().get(i);
            var where = WHERE + ".endpoints[" + i + "]";
            var host = host(url);
            if (host.isEmpty()) {
                findings.error(
                        where,
                        "the URL is not https with a host and a port, and nothing else", // it may have a password
                        "write it like " + example);
                continue;
            }
            findings.port(where, Integer.parseInt(url.substring(url.lastIndexOf(':') + 1)));
            if (!named.add(url)) {
                findings.error(where, url + " is listed twice", "list every member once");
            }
            if (draft.maintenance().hostUpdate().isPresent()
                    && (Ip.isLoopback(host.get())
                            || draft.hosts().stream()
                                    .anyMatch(own -> host.get().equals(own.address())
                                            || host.get().equals(own.name())))) {
                findings.error(
                        "maintenance.hostUpdate",
                        "the update may reboot the host of " + url
                                + ", and kha does not protect the quorum of an existing etcd",
                        KeyEdits.remove("hostUpdate").and(Remedies.manual(", and update the hosts yourself")));
            }
        }
    }

    private static void files(ExistingEtcd etcd, Findings findings) {
        path("caFile", etcd.caFile(), findings);
        path("certFile", etcd.certFile(), findings);
        path("keyFile", etcd.keyFile(), findings);
        if (Stream.of(etcd.caFile(), etcd.certFile(), etcd.keyFile()).distinct().count() < 3) {
            findings.error(
                    WHERE, "two of caFile, certFile and keyFile are the same", "give each file a different path");
        }
    }

    private static void path(String name, String path, Findings findings) {
        if (!NameForms.path(path)) {
            findings.error(
                    WHERE + "." + name,
                    Shown.quoted(path) + " is not an absolute path of letters, digits, ., _ and -",
                    "give the file's path on the masters");
        }
    }

    private void credentials(ExistingEtcd etcd, ExistingEtcd.Credentials given, Findings findings) {
        var where = WHERE + ".credentials";
        var remedy = "give etcd's CA certificate, a client certificate and its key, in PEM form";
        if (!ReadErrors.of(etcd).isEmpty()) {
            findings.error(where, Shown.plain(ReadErrors.of(etcd)), remedy);
            return;
        }
        try {
            if (CertificateText.read(given.authority()).isEmpty()) {
                findings.error(where, "no CA certificate is given", remedy);
            }
            if (!LeafCheck.isFor(given.certificate(), given.key())) {
                findings.error(where, "the key does not match the client's certificate", remedy);
            }
            var end = Lifetimes.first(given.certificate()).end();
            if (end.isBefore(now)) {
                findings.error(where, "the client's certificate expired at " + end, "give a valid certificate");
            }
        } catch (BadPemException e) {
            findings.error(where, Shown.plain(String.valueOf(e.getMessage())), remedy);
        }
    }

    private static void others(ExistingEtcd etcd, Draft draft, Findings findings) {
        var own = findings.syntax(Remedy.NOT_EXISTING);
        if (!draft.etcd().equals(Etcd.existing(_ -> etcd))) {
            findings.error(
                    "etcd",
                    "kha does not manage an existing etcd (set in `etcd.existing`), so the other etcd settings have no effect",
                    Remedies.manual("remove the other etcd settings, or " + own));
        }
        if (draft.binaries() != null) {
            findings.error(
                    "etcd",
                    "an existing etcd needs kubeadm, but the definition sets `binaries`, which installs Kubernetes without kubeadm",
                    own);
        }
        if (draft.version().filter(version -> !version.atLeast(1, 22)).isPresent()) {
            findings.error("etcd", "an existing etcd needs Kubernetes 1.22 or later", "upgrade Kubernetes, or " + own);
        }
        if (draft.pki().etcdCa().isPresent()) {
            findings.error(
                    "pki.etcdCa",
                    "kha signs no certificates for an existing etcd",
                    KeyEdits.remove("etcdCa")
                            .and(Remedies.manual(", and give the client's certificate in " + WHERE + ".credentials")));
        }
        Stream.of("etcd-servers", "etcd-cafile", "etcd-certfile", "etcd-keyfile")
                .filter(draft.kubeadm().extraArgs(Kubeadm.Component.APISERVER)::containsKey)
                .forEach(flag -> findings.error(
                        "kubeadm.extraArgs.apiserver",
                        flag + " would override " + WHERE,
                        KeyEdits.remove("the flag", "kubeadm.extraArgs.apiserver." + flag)));
    }
}
