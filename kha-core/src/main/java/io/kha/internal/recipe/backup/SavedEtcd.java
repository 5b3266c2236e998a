package io.kha.internal.recipe.backup;

import io.kha.internal.recipe.etcdmember.EtcdStatus;
import java.util.Optional;
import java.util.TreeMap;
import org.semver4j.Semver;

/** What a backup says of the etcd that it was taken from. Backups of earlier releases say nothing. */
public record SavedEtcd(BackupContents contents) {
    private static final String VERSION = "etcd";
    private static final String ALARM = "etcdAlarm";

    /** Adds the version of the member's data, if the member has answered. */
    static BackupContents withVersion(BackupContents contents, EtcdStatus status) {
        return status.storage().isEmpty() ? contents : with(contents, VERSION, status.storage());
    }

    /** Adds the version, and the gravest alarm. */
    public static BackupContents withState(BackupContents contents, EtcdStatus status) {
        var noted = withVersion(contents, status);
        return status.corrupt().isEmpty() && status.full().isEmpty()
                ? noted
                : with(noted, ALARM, status.corrupt().isEmpty() ? "NOSPACE" : "CORRUPT");
    }

    private static BackupContents with(BackupContents contents, String name, String value) {
        var settings = new TreeMap<>(contents.settings());
        settings.put(name, value);
        return new BackupContents(contents.taken(), settings, contents.endpoint(), contents.nodes(), contents.keys());
    }

    public Optional<String> alarm() {
        return Optional.ofNullable(contents.settings().get(ALARM));
    }

    /**
     * The minor version that the data needs, if that is later than this etcd. From 3.6 on, the data names its version, and etcd ends on a
     * later one than its own. 3.5 does not look, but with data of 3.7 it could never be upgraded.
     */
    public Optional<String> needs(Semver etcd) {
        return Optional.ofNullable(Semver.parse(contents.settings().getOrDefault(VERSION, "")))
                .filter(saved -> saved.getMinor() > Math.max(6, etcd.getMinor()))
                .map(saved -> saved.getMajor() + "." + saved.getMinor());
    }
}
