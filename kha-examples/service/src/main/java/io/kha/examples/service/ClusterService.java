package io.kha.examples.service;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.kha.DefinitionReader;
import io.kha.Host;
import io.kha.Hosts;
import io.kha.Wording;
import io.kha.ssh.Ssh;
import io.kha.testing.SimulatedFleet;
import io.kha.transport.Batch;
import io.kha.transport.Connection;
import io.kha.transport.ForwardingConnection;
import io.kha.transport.ForwardingTransport;
import io.kha.transport.Reply;
import io.kha.transport.Transport;
import io.kha.transport.Watch;
import jakarta.servlet.Filter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.nio.file.Path;
import java.security.MessageDigest;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Profile;
import org.springframework.util.Assert;

/** Starts the service, and decides who may call it, what definitions may use, and how hosts are reached. */
@SpringBootApplication
public class ClusterService {
    static void main(String[] args) {
        SpringApplication.run(ClusterService.class, args);
    }

    @Bean
    Filter requireToken(@Value("${kha.token:}") String token) {
        Assert.isTrue(token.length() >= 16, "set KHA_TOKEN to at least 16 random characters");
        var expected = ("Bearer " + token).getBytes(UTF_8);
        return (request, response, chain) -> {
            var given = ((HttpServletRequest) request).getHeader("Authorization");
            if (given != null && MessageDigest.isEqual(given.getBytes(UTF_8), expected)) {
                chain.doFilter(request, response);
            } else if (response instanceof HttpServletResponse refusal) {
                refusal.setHeader("WWW-Authenticate", "Bearer");
                refusal.sendError(HttpServletResponse.SC_UNAUTHORIZED);
            }
        };
    }

    @Bean
    DefinitionReader reader(@Value("${kha.networks}") String[] networks, @Value("${kha.files:}") String files) {
        var reader = DefinitionReader.confined().networks(networks).wording(Wording.COMMAND);
        return files.isEmpty() ? reader : reader.folder(Path.of(files));
    }

    @Bean
    @Profile("!simulated")
    Transport ssh(
            @Value("${kha.ssh.user:root}") String user,
            @Value("${kha.ssh.key}") String key,
            @Value("${kha.ssh.known-hosts}") String knownHosts) {
        return Ssh.as(user).key(key).knownHosts(Path.of(knownHosts));
    }

    @Bean
    @Profile("simulated")
    Transport simulated(@Value("${kha.data}") String data, @Value("${kha.latency-ms:200}") long latency) {
        var hosts = Hosts.range("192.168.60.71", 9);
        return new ForwardingTransport(SimulatedFleet.keptIn(Path.of(data, "hosts"), hosts)) {
            @Override
            protected Connection wrap(Host host, Connection connection) {
                return new ForwardingConnection(connection) {
                    @Override
                    public Reply execute(Batch batch, Watch watch) throws InterruptedException {
                        Thread.sleep(latency); // leaves time to watch a run, and to cancel it
                        return super.execute(batch, watch);
                    }
                };
            }

            @Override
            public void close() {} // The hosts outlive each Kha. They are saved after every run.
        };
    }
}
