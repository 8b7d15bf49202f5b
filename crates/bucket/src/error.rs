use std::error::Error;

pub(crate) const NOT_S3: &str = "it must be the address of the S3 API, not of a console or a website";

/// Why a bucket cannot be used. The texts hold no secret.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum BucketError {
    /// A setting or a variable is missing or wrong.
    #[error("{0}")]
    Settings(String),
    /// No connection, or no answer in time.
    #[error("the bucket's server is unreachable: {0}")]
    Unreachable(String),
    /// TLS refused the server.
    #[error(
        "the certificate of the bucket's server is not trusted ({0}): {advice}",
        advice = papo_https::certificate_advice(.0).unwrap_or("check --s3-endpoint and --s3-ca-file")
    )]
    Certificate(String),
    /// The server's code says whether the key is unknown, or lacks a permission.
    #[error(
        "the bucket's server refuses the credentials ({0}): check the access key, its secret and its permissions"
    )]
    Credentials(String),
    /// The service that hands out the credentials of a role has given none.
    #[error("{0} gives no credentials for the bucket: {1}")]
    Role(&'static str, String),
    /// The request was signed for, or sent to, another region than the bucket's.
    #[error(
        "the bucket is in another region: {}",
        .0.as_ref().map_or_else(|| "check --s3-region".to_owned(), |it| format!("set --s3-region {it}"))
    )]
    Region(Option<String>),
    /// The endpoint does not lead to the bucket: what has happened, and what to do.
    #[error("the bucket cannot be used: {0}: check --s3-endpoint; {1}")]
    Endpoint(String, String),
    /// The bucket does not exist.
    #[error("there is no such bucket: create it, or check its name")]
    NoSuchBucket,
    /// The object does not exist.
    #[error("the bucket has no such object")]
    NoSuchObject,
    /// The object is not what was stored.
    #[error("an object in the bucket is damaged")]
    Damaged,
    /// Any other answer.
    #[error("the bucket's server fails: {0}")]
    Other(String),
}

impl From<object_store::Error> for BucketError {
    fn from(error: object_store::Error) -> Self {
        let first: &(dyn Error + 'static) = &error;
        let mut chain = std::iter::successors(Some(first), |error| (*error).source());
        if let Some(own) = chain.find_map(<dyn Error>::downcast_ref::<Self>) {
            return own.clone();
        }
        let text = error.to_string();
        if ["Got invalid", "Header missing"].iter().any(|it| text.contains(it)) {
            return Self::Endpoint("the answer is not that of an S3 server".to_owned(), NOT_S3.to_owned());
        }
        Self::from_answer(&root_cause(first), matches!(error, object_store::Error::NotFound { .. }))
    }
}

pub(crate) fn root_cause(error: &(dyn Error + 'static)) -> String {
    error.source().map_or_else(|| error.to_string(), root_cause)
}

pub(crate) fn word_after<'a>(text: &'a str, start: &str) -> Option<&'a str> {
    text.split_once(start)?.1.split(|it: char| !it.is_ascii_alphanumeric()).next()
}

/// The text of an XML element.
pub(crate) fn element<'a>(xml: &'a str, name: &str) -> Option<&'a str> {
    xml.split_once(&format!("<{name}>"))?.1.split('<').next()
}

impl BucketError {
    /// `object_store` gives an answer only as text. Its body can repeat the request with its session token, so only the status and
    /// the code are kept.
    pub(crate) fn from_answer(text: &str, is_not_found: bool) -> Self {
        let (status, code) = (word_after(text, "status code: "), word_after(text, "<Code>"));
        let words = [code, element(text, "Message")].map(Option::unwrap_or_default).concat().to_lowercase();
        let is_full =
            ["quotaexceeded", " quota ", "storagefull", "cap exceeded"].iter().any(|it| words.contains(it));
        match (status, code) {
            (_, Some("NoSuchBucket")) => Self::NoSuchBucket,
            (
                _,
                Some("AuthorizationHeaderMalformed" | "InvalidRegion" | "IllegalLocationConstraintException"),
            ) => Self::Region(None),
            (_, Some(code)) if is_full => Self::Other(format!("{code}: it is full, or a quota is used up")),
            (_, Some(code @ "InvalidObjectState")) => {
                Self::Other(format!("{code}: the object is in cold storage; check the lifecycle rules"))
            }
            (_, Some(code @ ("InvalidRequest" | "MissingContentMD5")))
                if text.to_lowercase().contains("content-md5") =>
            {
                Self::Other(format!(
                    "{code}: it needs a checksum, as with Object Lock: set --s3-checksum sha256"
                ))
            }
            (_, Some("RequestTimeTooSkewed")) => Self::Other("its clock and ours differ too much".to_owned()),
            (_, Some(code @ ("ExpiredToken" | "InvalidToken" | "InvalidIdentityToken"))) => {
                Self::Credentials(code.to_owned())
            }
            (Some(status @ ("401" | "403")), _) => Self::Credentials(code.unwrap_or(status).to_owned()),
            (_, Some("NoSuchKey")) => Self::NoSuchObject,
            _ if is_not_found => Self::NoSuchObject,
            (Some(status), Some(code)) => Self::Other(format!("status {status}, {code}")),
            (Some(status), None) => Self::Other(format!("status {status}")),
            (None, Some(code)) => Self::Other(code.to_owned()),
            (None, None) => Self::Other(text.split(['<', '\n']).next().unwrap_or_default().to_owned()),
        }
    }
}
