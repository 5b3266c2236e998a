/**
 * Hosts over SSH. {@link io.kha.ssh.Ssh} is all there is to know; the library underneath (sshj) does not show, but for one thing that
 * the first {@code Ssh} does to the whole JVM: it tells sshj to leave Bouncy Castle unregistered. A program that uses sshj itself and
 * wants Bouncy Castle there calls {@code SecurityUtils.setRegisterBouncyCastle(true)} after that.
 */
@NullMarked
package io.kha.ssh;

import org.jspecify.annotations.NullMarked;
