//! Lets `jsonwebtoken` check signatures with `ring`, which TLS needs anyway.
//!
//! The library's own providers would add aws-lc or the crate `rsa` to the build.

use base64::Engine;
use base64::prelude::BASE64_URL_SAFE_NO_PAD;
use jsonwebtoken::crypto::{self, CryptoProvider, JwtVerifier, KeyUtils};
use jsonwebtoken::errors::ErrorKind;
use jsonwebtoken::signature::{Error, Verifier};
use jsonwebtoken::{Algorithm, DecodingKey, DecodingKeyKind};
use ring::error::Unspecified;
use ring::hmac;
use ring::signature::{self, RsaPublicKeyComponents, UnparsedPublicKey, VerificationAlgorithm};

static RING: CryptoProvider = CryptoProvider {
    signer_factory: |_, _| Err(ErrorKind::InvalidAlgorithm.into()),
    verifier_factory: |&algorithm, key| {
        // Otherwise a public key could serve as the secret of an HMAC.
        if key.family() != algorithm.family() {
            return Err(ErrorKind::InvalidKeyFormat.into());
        }
        Ok(Box::new(RingVerifier { algorithm, key: key.clone() }))
    },
    // Only making a JWK or its thumbprint needs these.
    key_utils: KeyUtils::new_unimplemented(),
};

pub(super) fn verify(
    key: &DecodingKey,
    algorithm: Algorithm,
    signed: &[u8],
    signature: &[u8],
) -> Result<(), &'static str> {
    // It fails only if it is installed already.
    _ = RING.install_default();
    match crypto::verify(&BASE64_URL_SAFE_NO_PAD.encode(signature), signed, key, algorithm) {
        Ok(true) => Ok(()),
        Ok(false) if is_short(key) => {
            Err("bad signature, or the key is too short for this algorithm: use 2048 bits")
        }
        Ok(false) => Err("bad signature"),
        Err(_) => Err("the key's type (kty) does not fit the algorithm"),
    }
}

fn is_short(key: &DecodingKey) -> bool {
    matches!(key.kind(), DecodingKeyKind::RsaModulusExponent { n, .. } if n.len() < 2048 / 8)
}

struct RingVerifier {
    algorithm: Algorithm,
    key: DecodingKey,
}

impl JwtVerifier for RingVerifier {
    fn algorithm(&self) -> Algorithm {
        self.algorithm
    }
}

impl Verifier<Vec<u8>> for RingVerifier {
    fn verify(&self, signed: &[u8], found: &Vec<u8>) -> Result<(), Error> {
        let bytes = || self.key.try_get_as_bytes().map_err(|_| Unspecified);
        let secret = |hash| hmac::verify(&hmac::Key::new(hash, bytes()?), signed, found);
        let curve = |curve: &'static dyn VerificationAlgorithm| {
            UnparsedPublicKey::new(curve, bytes()?).verify(signed, found)
        };
        let rsa = |parameters| match self.key.kind() {
            DecodingKeyKind::RsaModulusExponent { n, e } => {
                RsaPublicKeyComponents { n, e }.verify(parameters, signed, found)
            }
            DecodingKeyKind::SecretOrDer(_) => Err(Unspecified),
        };
        let verdict = match self.algorithm {
            Algorithm::HS256 => secret(hmac::HMAC_SHA256),
            Algorithm::HS384 => secret(hmac::HMAC_SHA384),
            Algorithm::HS512 => secret(hmac::HMAC_SHA512),
            // An upgrade must not lock out a team whose provider has an old, short key.
            Algorithm::RS256 => rsa(&signature::RSA_PKCS1_1024_8192_SHA256_FOR_LEGACY_USE_ONLY),
            Algorithm::RS384 => rsa(&signature::RSA_PKCS1_2048_8192_SHA384),
            Algorithm::RS512 => rsa(&signature::RSA_PKCS1_1024_8192_SHA512_FOR_LEGACY_USE_ONLY),
            Algorithm::PS256 => rsa(&signature::RSA_PSS_2048_8192_SHA256),
            Algorithm::PS384 => rsa(&signature::RSA_PSS_2048_8192_SHA384),
            Algorithm::PS512 => rsa(&signature::RSA_PSS_2048_8192_SHA512),
            Algorithm::ES256 => curve(&signature::ECDSA_P256_SHA256_FIXED),
            Algorithm::ES384 => curve(&signature::ECDSA_P384_SHA384_FIXED),
            Algorithm::EdDSA => curve(&signature::ED25519),
            // The library's list may grow.
            _ => Err(Unspecified),
        };
        verdict.map_err(|_| Error::new())
    }
}
