//! A real S3 server for tests: Garage, on 127.0.0.1.

use std::collections::BTreeMap;
use std::fs::{self, File};
use std::io::Write;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::sync::LazyLock;

use futures::TryStreamExt;
use papo_bucket::S3Settings;
use papo_bucket::object_store::{self, ObjectStore, ObjectStoreExt};
use rustix::process::{Pid, Signal, kill_process};
use tempfile::TempDir;

use crate::cluster::{PATIENCE, free_ports, mortal};
use crate::{get, until};

const BUCKET: &str = "papo";
const REGION: &str = "garage";
const KEY_ID: &str = "GK0123456789abcdef01234567";
const SECRET: &str = "0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef";
/// The exit code of `scripts/tool` on a machine where Garage cannot be installed.
const UNAVAILABLE: i32 = 69;

static GARAGE: LazyLock<Option<PathBuf>> = LazyLock::new(|| {
    let script = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../scripts/tool");
    let output = Command::new(script).arg("garage").output().expect("the script can be run");
    // Not `eprintln`, whose output a test that passes would hide.
    let _ = std::io::stderr().write_all(&output.stderr);
    if output.status.code() == Some(UNAVAILABLE) {
        return None;
    }
    assert!(output.status.success(), "Garage could not be installed");
    Some(String::from_utf8_lossy(&output.stdout).trim_end().into())
});

/// A server with one bucket. It ends when this is dropped. Operations that fail panic.
#[derive(Debug)]
pub struct S3 {
    program: &'static Path,
    port: u16,
    child: Option<Child>,
    folder: TempDir,
}

impl S3 {
    /// Returns `None`, with a notice, on a machine where Garage cannot be installed.
    #[track_caller]
    pub fn start() -> Option<Self> {
        let program = GARAGE.as_deref()?;
        let folder = tempfile::Builder::new().prefix("papo-s3-").tempdir().expect("a directory");
        let port = free_ports(2);
        let rpc = port + 1;
        let settings = format!(
            r#"
            metadata_dir = "meta"
            data_dir = "data"
            db_engine = "sqlite"
            replication_factor = 1
            rpc_bind_addr = "127.0.0.1:{rpc}"
            rpc_public_addr = "127.0.0.1:{rpc}"
            rpc_secret = "{SECRET}"
            s3_api = {{ s3_region = "{REGION}", api_bind_addr = "127.0.0.1:{port}" }}
            "#
        );
        fs::write(folder.path().join("garage.toml"), settings).expect("it can be written");
        let mut server = Self { program, port, child: None, folder };
        server.resume();
        let node = server.manage("node id --quiet");
        server.manage(&format!("layout assign --zone here --capacity 1G {}", &node[..16]));
        server.manage("layout apply --version 1");
        server.manage(&format!("bucket create {BUCKET}"));
        server.manage(&format!("key import --yes {KEY_ID} {SECRET}"));
        server.manage(&format!("bucket allow --read --write {BUCKET} --key {KEY_ID}"));
        Some(server)
    }

    /// Returns the `s3://` address of a path in the bucket.
    pub fn address(&self, path: &str) -> String {
        format!("s3://{BUCKET}/{path}")
    }

    /// Returns the variables that lead a program to this server. Empty ones hide those of the machine.
    pub fn variables(&self) -> Vec<(&'static str, String)> {
        vec![
            ("AWS_ENDPOINT_URL_S3", format!("http://127.0.0.1:{}", self.port)),
            ("PAPO_S3_ENDPOINT", format!("http://127.0.0.1:{}", self.port)),
            ("AWS_REGION", REGION.to_owned()),
            ("PAPO_S3_REGION", REGION.to_owned()),
            ("AWS_ACCESS_KEY_ID", KEY_ID.to_owned()),
            ("AWS_SECRET_ACCESS_KEY", SECRET.to_owned()),
            ("AWS_SESSION_TOKEN", String::new()),
        ]
    }

    fn client(&self) -> object_store::aws::AmazonS3 {
        let variables = BTreeMap::from_iter(self.variables());
        let address = self.address("").parse().expect("an address");
        let store = S3Settings::default().open_with(&address, &|name| variables.get(name).cloned());
        store.expect("the settings are right")
    }

    /// Gives an object these bytes, or removes it.
    #[track_caller]
    pub fn set_object(&self, name: &str, bytes: Option<Vec<u8>>) {
        let (store, path) = (self.client(), name.into());
        let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build().expect("a runtime");
        let changed = match bytes {
            Some(bytes) => runtime.block_on(store.put(&path, bytes.into())).map(drop),
            None => runtime.block_on(store.delete(&path)),
        };
        changed.expect("the bucket can be written");
    }

    /// Returns every object of the bucket, by name.
    #[track_caller]
    pub fn objects(&self) -> BTreeMap<String, Vec<u8>> {
        let store = self.client();
        let read = async {
            let (mut objects, mut listing) = (BTreeMap::new(), store.list(None));
            while let Some(object) = listing.try_next().await? {
                let bytes = match store.get(&object.location).await {
                    // It was removed since the listing.
                    Err(object_store::Error::NotFound { .. }) => continue,
                    found => found?.bytes().await?,
                };
                objects.insert(object.location.to_string(), bytes.into());
            }
            Ok::<_, object_store::Error>(objects)
        };
        let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build().expect("a runtime");
        runtime.block_on(read).expect("the bucket can be read")
    }

    /// Kills the server. Its port then refuses connections.
    pub fn stop(&mut self) {
        if let Some(mut child) = self.child.take() {
            let _ = child.kill().and_then(|()| child.wait());
        }
    }

    /// Stops or continues the server's process. While it is frozen, its port takes connections and answers none.
    #[track_caller]
    pub fn set_frozen(&self, is_frozen: bool) {
        let process = Pid::from_child(self.child.as_ref().expect("Garage runs"));
        kill_process(process, if is_frozen { Signal::STOP } else { Signal::CONT }).expect("it is a child");
    }

    /// Starts the server with the objects and the port that it had.
    #[track_caller]
    pub fn resume(&mut self) {
        assert!(self.child.is_none(), "Garage runs already");
        let log = self.folder.path().join("garage.log");
        let mut command = self.command("server");
        let command = command.stdout(Stdio::null()).stderr(File::create(&log).expect("a log"));
        let child = self.child.insert(command.spawn().expect("Garage can be started"));
        until("Garage answers", PATIENCE, || {
            let ended = child.try_wait().expect("it is a child");
            assert!(ended.is_none(), "Garage ended: {}", fs::read_to_string(&log).unwrap_or_default());
            get(self.port, "/")
        });
        until("Garage can be managed", PATIENCE, || {
            self.command("status").output().ok().filter(|output| output.status.success())
        });
    }

    #[track_caller]
    fn manage(&self, words: &str) -> String {
        let output = self.command(words).output().expect("Garage can be started");
        assert!(output.status.success(), "garage {words}: {}", String::from_utf8_lossy(&output.stderr));
        String::from_utf8_lossy(&output.stdout).into_owned()
    }

    fn command(&self, words: &str) -> Command {
        let mut command = mortal(self.program);
        command.current_dir(&self.folder).args(["--config", "garage.toml"]).args(words.split(' '));
        command.stdin(Stdio::null());
        command
    }
}

impl Drop for S3 {
    fn drop(&mut self) {
        self.stop();
    }
}
