use std::fmt;
use std::str::FromStr;

use object_store::path::Path;

/// `s3://BUCKET/PATH`, where the path is an object, a prefix, or empty.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Address {
    /// The bucket's name.
    pub bucket: String,
    /// The rest, without a slash at either end.
    pub path: Path,
}

impl FromStr for Address {
    type Err = &'static str;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        let rest = text.strip_prefix("s3://").ok_or("it must look like s3://BUCKET or s3://BUCKET/PATH")?;
        let (bucket, path) = rest.split_once('/').unwrap_or((rest, ""));
        let is_name = bucket.starts_with(|it: char| it.is_ascii_alphanumeric())
            && bucket.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"-._".contains(&byte));
        if !is_name {
            return Err(
                "a bucket's name has letters, digits, dots and dashes; the server goes into --s3-endpoint",
            );
        }
        let path = Path::parse(path)
            .map_err(|_| "the path has an empty part, a part of dots, or a control character")?;
        Ok(Self { bucket: bucket.to_owned(), path })
    }
}

impl fmt::Display for Address {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let slash = if self.path.as_ref().is_empty() { "" } else { "/" };
        write!(f, "s3://{}{slash}{}", self.bucket, self.path)
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;
    use proptest::test_runner::RngSeed;

    use super::*;

    #[test]
    fn an_address_has_a_bucket_and_perhaps_a_path() {
        for (text, path) in [("s3://papo", ""), ("s3://papo/", ""), ("s3://papo/a/ação 1/", "a/ação 1")] {
            let address: Address = text.parse().expect(text);
            assert_eq!((&*address.bucket, address.path.as_ref()), ("papo", path));
        }
        for wrong in
            ["papo", "https://papo", "s3://", "s3:///a", "s3://host:9000/a", "s3://a/../b", "s3://a/b//c"]
        {
            assert!(wrong.parse::<Address>().is_err(), "{wrong}");
        }
    }

    proptest! {
        #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(1), ..ProptestConfig::default() })]

        #[test]
        fn any_text_is_refused_or_survives_printing(text in "s3://[ab.:]{0,3}(/[a./%é ]{0,4}|/\\PC{0,4}){0,3}") {
            if let Ok(address) = text.parse::<Address>() {
                prop_assert_eq!(address.to_string().parse(), Ok(address));
            }
        }
    }
}
