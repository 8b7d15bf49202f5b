//! The connection to the API server.

use std::path::PathBuf;
use std::time::Duration;

use http::Uri;
use hyper_util::client::proxy::matcher::Matcher;
use k8s_openapi::NamespaceResourceScope;
use k8s_openapi::api::core::v1::Pod as ApiPod;
use kube::api::{Api, AttachParams};
use kube::config::{KubeConfigOptions, Kubeconfig};
use kube::{Client, Config, Resource};
use tokio::io::AsyncReadExt;

use crate::stop::Stop;

/// Timeout for a command in a container.
const COMMAND: Duration = Duration::from_secs(150);

// The flags of all commands that use a cluster. (Not a doc comment: `clap` would use it as the program's description.)
#[derive(clap::Args, Clone, Debug)]
#[expect(missing_docs, reason = "the flags' own texts say it")]
pub struct Target {
    /// Context of the kubeconfig instead of its current one
    #[arg(long, value_name = "NAME")]
    pub context: Option<String>,
    /// Kubeconfig instead of $KUBECONFIG, ~/.kube/config or the service account of the pod that this runs in
    #[arg(long, value_name = "FILE")]
    pub kubeconfig: Option<PathBuf>,
    /// Namespace instead of the context's
    #[arg(short, long, value_name = "NAME")]
    pub namespace: Option<String>,
    /// Helm release, where there are several in the namespace
    #[arg(long, value_name = "NAME")]
    pub release: Option<String>,
}

/// A cluster, and the namespace that the drill uses.
#[derive(Clone)]
pub struct Connection {
    /// The API client.
    pub client: Client,
    /// The namespace.
    pub namespace: String,
    /// Whether this process runs in a pod of the cluster, and so can reach other pods directly.
    pub inside: bool,
}

impl Target {
    /// Connects like `kubectl`: with a kubeconfig if there is one, otherwise with the service account of this pod.
    ///
    /// # Errors
    /// Fails if there is neither, or if the configuration is invalid.
    pub async fn connect(&self) -> Result<Connection, Stop> {
        let unusable = |error: &dyn std::fmt::Display| Stop::Config(format!("no usable kubeconfig: {error}"));
        let options = KubeConfigOptions { context: self.context.clone(), ..KubeConfigOptions::default() };
        let read = self.kubeconfig.as_ref().map_or_else(Kubeconfig::read, Kubeconfig::read_from);
        let (mut config, inside) = match read {
            Ok(read) => {
                (Config::from_custom_kubeconfig(read, &options).await.map_err(|e| unusable(&e))?, false)
            }
            Err(_)
                if self.kubeconfig.is_none()
                    && let Ok(config) = Config::incluster() =>
            {
                (config, true)
            }
            Err(error) => return Err(unusable(&error)),
        };
        // With retries, the client would hide refused evictions (429).
        config.default_retry = false;
        config.connect_timeout = Some(Duration::from_secs(10));
        config.proxy_url = config.proxy_url.filter(|proxy| !is_exempt(&config.cluster_url, proxy));
        let namespace = self.namespace.clone().unwrap_or_else(|| config.default_namespace.clone());
        let client = Client::try_from(config).map_err(|error| unusable(&error))?;
        Ok(Connection { client, namespace, inside })
    }
}

/// Whether the proxy is that of $HTTPS_PROXY, and $NO_PROXY exempts the address from it. (`kube` compares $NO_PROXY only with the
/// proxy's own address.)
fn is_exempt(address: &Uri, proxy: &Uri) -> bool {
    let variable = |names: [&str; 2]| names.into_iter().find_map(|name| std::env::var(name).ok());
    let usual = variable(["HTTPS_PROXY", "https_proxy"]).and_then(|usual| usual.parse::<Uri>().ok());
    let exceptions = variable(["NO_PROXY", "no_proxy"]).unwrap_or_default();
    let proxies = Matcher::builder().all("http://proxy").no(exceptions).build();
    usual.as_ref() == Some(proxy) && proxies.intercept(address).is_none()
}

impl Connection {
    /// The API for objects of one kind in the namespace.
    pub fn api<K>(&self) -> Api<K>
    where
        K: Resource<Scope = NamespaceResourceScope, DynamicType = ()>,
    {
        Api::namespaced(self.client.clone(), &self.namespace)
    }

    /// The API path of an object in the namespace.
    pub fn path<K: Resource<DynamicType = ()>>(&self, name: &str) -> String {
        format!("{}/{name}", K::url_path(&(), Some(&self.namespace)))
    }

    /// Runs a script in a pod's container, and returns its standard output.
    ///
    /// # Errors
    /// Fails if the script cannot run, or with its standard error if it fails.
    pub async fn shell(&self, pod: &str, script: &str) -> Result<String, Stop> {
        self.shell_within(pod, script, COMMAND).await
    }

    pub(crate) async fn shell_within(
        &self,
        pod: &str,
        script: &str,
        limit: Duration,
    ) -> Result<String, Stop> {
        let params = AttachParams::default().stdin(false).stderr(true);
        let mut process = self.api::<ApiPod>().exec(pod, ["sh", "-c", script], &params).await?;
        let (mut out, mut err) = (String::new(), String::new());
        let (mut stdout, mut stderr) = (process.stdout(), process.stderr());
        let status = process.take_status();
        let run = async {
            let (stdout, stderr) = (stdout.as_mut()?, stderr.as_mut()?);
            tokio::try_join!(stdout.read_to_string(&mut out), stderr.read_to_string(&mut err)).ok()?;
            status?.await
        };
        let ended = tokio::time::timeout(limit, run).await.ok().flatten();
        match ended {
            Some(status) if status.status.as_deref() == Some("Success") => Ok(out),
            Some(_) => Err(Stop::Unknown(format!("a command in {pod} failed: {}", err.trim()))),
            None => Err(Stop::Unknown(format!("a command in {pod} timed out or lost its connection"))),
        }
    }
}
