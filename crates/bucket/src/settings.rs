use std::path::PathBuf;
use std::time::Duration;

use http::Uri;
use object_store::RetryConfig;
use object_store::aws::{AmazonS3, AmazonS3Builder, Checksum};
use papo_service::Mistake;

use crate::http_client::Http;
use crate::{Address, BucketError, credentials};

/// Looks up an environment variable.
pub(crate) type Variables<'a> = &'a dyn Fn(&str) -> Option<String>;

pub(crate) fn environment(name: &str) -> Option<String> {
    std::env::var(name).ok()
}

const ENDPOINT_VARIABLES: [&str; 2] = ["AWS_ENDPOINT_URL_S3", "AWS_ENDPOINT_URL"];

/// The bucket for files, which `servidor` and `papo local` share.
#[derive(Clone, Debug, Default, clap::Args)]
pub struct BucketSettings {
    /// Keeps new files in this bucket, encrypted. The credentials are AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, or the files that
    /// these name with _FILE appended. Without them, it uses a web identity (AWS_WEB_IDENTITY_TOKEN_FILE and AWS_ROLE_ARN), the role of an
    /// ECS task or an EKS pod, or with AWS_EC2_METADATA_DISABLED=false that of the EC2 instance
    #[arg(long, value_name = "s3://BUCKET/PREFIX")]
    pub files_bucket: Option<Address>,
    /// The bucket's server.
    #[command(flatten)]
    pub server: S3Settings,
}

impl BucketSettings {
    /// What is wrong with the settings and the credentials, as far as can be told without the server.
    pub fn mistakes(&self) -> Vec<Mistake> {
        let error = self.files_bucket.as_ref().and_then(|address| self.server.open(address).err());
        error.map(|error| Mistake::new("files-bucket", error.to_string())).into_iter().collect()
    }

    /// The flags that pass these settings on, with their values. A setting that was not given has an empty one.
    pub fn flags(&self) -> [(&'static str, String); 6] {
        let S3Settings { s3_endpoint, s3_region, s3_ca_file, s3_addressing, s3_checksum } =
            self.server.clone();
        [
            ("files-bucket", self.files_bucket.as_ref().map(Address::to_string).unwrap_or_default()),
            ("s3-endpoint", s3_endpoint.unwrap_or_default()),
            ("s3-region", s3_region.unwrap_or_default()),
            ("s3-ca-file", s3_ca_file.unwrap_or_default().display().to_string()),
            ("s3-addressing", s3_addressing.unwrap_or_default()),
            ("s3-checksum", s3_checksum.unwrap_or_default()),
        ]
    }
}

/// How to reach an S3 server.
#[derive(Clone, Debug, Default, clap::Args)]
pub struct S3Settings {
    /// The address of the S3 server, with http or https [default: AWS_ENDPOINT_URL, or Amazon's]
    #[arg(long, value_name = "URL", value_parser = endpoint)]
    s3_endpoint: Option<String>,
    /// The bucket's region [default: AWS_REGION, or us-east-1]
    #[arg(long, value_name = "NAME", value_parser = region)]
    s3_region: Option<String>,
    /// Certificate authorities to trust for the S3 server, beside the system's [default: AWS_CA_BUNDLE]
    #[arg(long, value_name = "FILE")]
    s3_ca_file: Option<PathBuf>,
    /// Whether the bucket's name goes into the path or the host name [default: path]
    #[arg(long, value_name = "path|virtual", hide_possible_values = true, value_parser = ["path", "virtual"])]
    s3_addressing: Option<String>,
    /// The checksum header of uploads. A bucket with Object Lock needs one, and some servers refuse it [default: none]
    #[arg(long, value_name = "none|sha256", hide_possible_values = true, value_parser = ["none", "sha256"])]
    s3_checksum: Option<String>,
}

impl S3Settings {
    /// Makes a client for the bucket of `address`, without connecting. Paths start at the bucket's root. A request may take a
    /// minute, and is repeated for a while. Show its errors as [`BucketError`]s: its own can hold a session token.
    pub fn open(&self, address: &Address) -> Result<AmazonS3, BucketError> {
        self.open_with(address, &environment)
    }

    /// Like [`S3Settings::open`], with other variables than the environment's.
    pub fn open_with(&self, address: &Address, variable: Variables) -> Result<AmazonS3, BucketError> {
        let retry =
            RetryConfig { max_retries: 7, retry_timeout: Duration::from_mins(2), ..Default::default() };
        self.client(address, variable, Duration::from_mins(1), retry)
    }

    /// Like [`S3Settings::open`], for a caller that repeats requests by itself, and must notice at once when an outage ends.
    pub fn open_for_own_retries(&self, address: &Address) -> Result<AmazonS3, BucketError> {
        let retry =
            RetryConfig { max_retries: 2, retry_timeout: Duration::from_secs(2), ..Default::default() };
        self.client(address, &environment, Duration::from_secs(30), retry)
    }

    /// Like [`S3Settings::open`], for a caller that decides about each failure.
    pub fn open_without_retries(&self, address: &Address) -> Result<AmazonS3, BucketError> {
        self.client_without_retries(address, &environment)
    }

    pub(crate) fn client_without_retries(
        &self,
        address: &Address,
        variable: Variables,
    ) -> Result<AmazonS3, BucketError> {
        let retry = RetryConfig { max_retries: 0, ..Default::default() };
        self.client(address, variable, Duration::from_mins(1), retry)
    }

    /// An address with its server, unless that is Amazon's.
    pub fn describe(&self, address: &Address) -> String {
        let from_variable = |name| endpoint(&environment(name)?).ok();
        match self.s3_endpoint.clone().or_else(|| ENDPOINT_VARIABLES.into_iter().find_map(from_variable)) {
            Some(server) => format!("{address} at {server}"),
            None => address.to_string(),
        }
    }

    /// Reads `PAPO_S3_ENDPOINT` and the like, for a program whose flags describe another server.
    pub fn from_variables(variable: Variables) -> Result<Self, clap::Error> {
        let command = <Self as clap::Args>::augment_args(clap::Command::new("s3").no_binary_name(true));
        let given = |flag: &str| {
            let value = variable(&format!("PAPO_{}", flag.replace('-', "_").to_uppercase()))?;
            (!value.is_empty()).then(|| format!("--{flag}={value}"))
        };
        let flags: Vec<_> = command.get_arguments().filter_map(|arg| given(arg.get_long()?)).collect();
        clap::FromArgMatches::from_arg_matches(&command.try_get_matches_from(flags)?)
    }

    pub(crate) fn client(
        &self,
        address: &Address,
        variable: Variables,
        patience: Duration,
        retry: RetryConfig,
    ) -> Result<AmazonS3, BucketError> {
        let variable = &|name: &str| variable(name).filter(|value| !value.is_empty());
        let first_of = |names: [&str; 2], parse: fn(&str) -> Result<String, &'static str>| {
            let parsed = |name| Some(parse(&variable(name)?).map_err(|error| format!("{name}: {error}")));
            names.into_iter().find_map(parsed).transpose().map_err(BucketError::Settings)
        };
        let endpoint = match &self.s3_endpoint {
            None => first_of(ENDPOINT_VARIABLES, endpoint)?,
            given => given.clone(),
        };
        let region = match &self.s3_region {
            None => first_of(["AWS_REGION", "AWS_DEFAULT_REGION"], region)?,
            given => given.clone(),
        };
        let ca_file = self.s3_ca_file.clone().or_else(|| variable("AWS_CA_BUNDLE").map(PathBuf::from));
        let is_virtual = self.s3_addressing.as_deref() == Some("virtual");
        let mut builder = AmazonS3Builder::new()
            .with_bucket_name(&address.bucket)
            .with_region(region.as_deref().unwrap_or("us-east-1"))
            .with_virtual_hosted_style_request(is_virtual)
            // Google's and some other servers cannot delete several objects in one request.
            .with_disable_bulk_delete(true)
            .with_retry(retry)
            .with_http_connector(Http::new(&address.bucket, ca_file.as_deref(), patience)?);
        if let Some(endpoint) = endpoint {
            builder =
                builder.with_endpoint(if is_virtual { with_bucket(&endpoint, address)? } else { endpoint });
        }
        if self.s3_checksum.as_deref() == Some("sha256") {
            builder = builder.with_checksum_algorithm(Checksum::SHA256);
        }
        Ok(credentials::add(builder, variable, patience)?.build()?)
    }
}

pub(crate) fn endpoint(text: &str) -> Result<String, &'static str> {
    let is_plain =
        |uri: Uri| matches!(uri.scheme_str(), Some("http" | "https")) && !text.contains(['@', '?', '#']);
    // The signer parses it again, by other rules, and would panic.
    let is_url = text.parse().is_ok_and(is_plain) && url::Url::parse(text).is_ok();
    is_url
        .then(|| text.trim_end_matches('/').to_owned())
        .ok_or("it must look like https://s3.example.com or http://garage:3900, without credentials")
}

fn with_bucket(server: &str, address: &Address) -> Result<String, BucketError> {
    endpoint(&server.replacen("://", &format!("://{}.", address.bucket), 1)).map_err(|_| {
        BucketError::Settings("--s3-addressing virtual needs an endpoint with a host name".to_owned())
    })
}

pub(crate) fn region(text: &str) -> Result<String, &'static str> {
    let is_name =
        !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"-_".contains(&byte));
    is_name.then(|| text.to_owned()).ok_or("a region has letters, digits and dashes, as in eu-west-1")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn virtual_addressing_needs_a_host_name() {
        let address = "s3://papo/files".parse().expect("an address");
        assert_eq!(
            with_bucket("https://s3.example:9000", &address).as_deref(),
            Ok("https://papo.s3.example:9000")
        );
        assert!(["http://127.0.0.1", "http://[::1]"].iter().all(|it| with_bucket(it, &address).is_err()));
    }
}
