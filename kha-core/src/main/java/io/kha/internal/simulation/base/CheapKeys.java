package io.kha.internal.simulation.base;

import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.spec.RSAPrivateCrtKeySpec;
import java.security.spec.RSAPublicKeySpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;

/**
 * RSA keys of 2048 bits for a simulation: whole to those who read, sign and check with them, and no secret to anybody. Two keys may share a
 * prime number, which makes a key cheap, and the numbers are the same in every fleet.
 */
public final class CheapKeys {
    private static final BigInteger EXPONENT = BigInteger.valueOf(65537);

    private static final int RADIX = 36;

    /** Enough for 66 keys: to search for prime numbers takes longer than all else that a simulated apply does. */
    private static final List<String> KNOWN =
            Json.text("primes.txt", Map.of()).lines().toList();

    private final List<BigInteger> primes = new ArrayList<>();
    private int with;

    /** A key pair that no other call returns. */
    public KeyPair next() {
        if (with + 2 >= primes.size()) {
            primes.add(prime());
            with = 0;
            return primes.size() < 2 ? next() : pair(primes.getFirst(), primes.getLast());
        }
        with++;
        return pair(primes.get(with), primes.getLast());
    }

    /** With both of its first bits set, so that the product of two has all of its bits. */
    private BigInteger prime() {
        if (primes.size() < KNOWN.size()) {
            return new BigInteger(KNOWN.get(primes.size()), RADIX);
        }
        var random = new Random(primes.size());
        BigInteger prime;
        do {
            prime = BigInteger.probablePrime(1024, random);
        } while (!prime.testBit(1022) || prime.mod(EXPONENT).equals(BigInteger.ONE));
        return prime;
    }

    private static KeyPair pair(BigInteger p, BigInteger q) {
        var modulus = p.multiply(q);
        var p1 = p.subtract(BigInteger.ONE);
        var q1 = q.subtract(BigInteger.ONE);
        var secret = EXPONENT.modInverse(p1.multiply(q1));
        var numbers = new RSAPrivateCrtKeySpec(
                modulus, EXPONENT, secret, p, q, secret.mod(p1), secret.mod(q1), q.modInverse(p));
        try {
            var factory = KeyFactory.getInstance("RSA");
            return new KeyPair(
                    factory.generatePublic(new RSAPublicKeySpec(modulus, EXPONENT)), factory.generatePrivate(numbers));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java platform has RSA", e);
        }
    }
}
