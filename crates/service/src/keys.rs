//! Key files: one for each credential (see [`papo_transport::Keys`]).
//!
//! There are `services.yaml`, `operators.yaml`, `clients.yaml` and `gateways.yaml`. Each holds three generations of keys: the
//! previous, the current and the next one. Services accept all three. So after [`rotate`], processes can be restarted in any
//! order: those with the new files and those with the old ones understand each other.

use std::fmt::Display;
use std::fs::{self, OpenOptions};
use std::io::{self, Write};
use std::os::unix::fs::OpenOptionsExt;
use std::path::Path;

use papo_transport::{Admits, KeyError, Keys, PublicKey, SecretKey};
use serde::{Deserialize, Serialize};

use crate::Failure;

/// The key file of services.
pub const SERVICES: &str = "services.yaml";
/// The key file of operators.
pub const OPERATORS: &str = "operators.yaml";
/// The key file of clients.
pub const CLIENTS: &str = "clients.yaml";
/// The key file of gateways. Services treat gateways as clients, but no person has their key.
pub const GATEWAYS: &str = "gateways.yaml";

/// All key files. The first is that of the services, which know the keys of the others.
const FILES: [&str; 4] = [SERVICES, OPERATORS, CLIENTS, GATEWAYS];

/// The directory of the key files, in the data directory of `papo local`.
pub const FOLDER: &str = "keys";
/// Where tools look for keys by default. `papo local` puts them there.
pub const NEARBY: &str = "papo-data/keys/operators.yaml";

const FOLDER_GONE: &str =
    ". If the folder of a running `papo local` is gone, do not stop it: its output says how to save the chat";

/// Whether clients need keys.
#[derive(Clone, Copy, PartialEq, Eq, Debug, clap::ValueEnum)]
pub enum Mode {
    /// Clients without keys connect unencrypted. Once the chat has a team, they must log in, unless an administrator lets them in
    Auto,
    /// Clients without keys connect unencrypted, and need no account, even if the chat has a team
    Open,
    /// Only clients with keys are accepted
    Strict,
}

impl Mode {
    /// Returns who may connect to a port for clients.
    #[must_use]
    pub fn admits(self) -> Admits {
        match self {
            Self::Auto | Self::Open => Admits::Anybody,
            Self::Strict => Admits::Clients,
        }
    }

    /// Whether clients with neither a key nor an account are let in. `None` if the chat decides that.
    #[must_use]
    pub const fn admits_keyless(self) -> Option<bool> {
        match self {
            Self::Auto => None,
            Self::Open => Some(true),
            Self::Strict => Some(false),
        }
    }
}

/// Why a text is not a valid key file.
#[derive(Debug, thiserror::Error)]
pub enum KeyFileError {
    /// It is not a key file at all.
    #[error("not a key file: create one with `papo keys`")]
    NoKeys,
    /// One of its keys is invalid.
    #[error(transparent)]
    Key(#[from] KeyError),
}

/// The previous, the current and the next key.
type Generations = [String; 3];

const IN_USE: usize = 1;

#[derive(Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct KeyFile {
    secret: Generations,
    /// Public keys.
    services: Generations,
    /// Only services know these.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    operators: Option<Generations>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    clients: Option<Generations>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    gateways: Option<Generations>,
}

/// Reads a key file.
///
/// # Errors
/// If it cannot be read or is invalid. The error names the file but never shows its content.
pub fn read(path: &Path) -> Result<Keys, Failure> {
    KeyFile::read(path, KeyFile::keys)
}

/// Parses the text of a key file.
///
/// # Errors
/// If it is invalid. The error never shows the text.
pub fn parse(text: &str) -> Result<Keys, KeyFileError> {
    Ok(KeyFile::parse(text)?.keys()?)
}

/// Generates the keys of a new system. Returns the name and text of each file.
///
/// # Errors
/// If the operating system provides no random numbers.
pub fn generate() -> Result<[(&'static str, String); 4], Failure> {
    files(&[Secrets::new()?, Secrets::new()?, Secrets::new()?, Secrets::new()?])
}

/// Creates the key files in `dir`, unless they exist. Only their owner may read them.
///
/// # Errors
/// If only some of the files exist, or they cannot be written.
pub fn create(dir: &Path) -> Result<(), Failure> {
    let missing: Vec<&str> = FILES.into_iter().filter(|name| !dir.join(name).exists()).collect();
    match missing.len() {
        0 => Ok(()),
        all if all == FILES.len() => {
            fs::create_dir_all(dir)?;
            write_all(dir, generate()?)
        }
        _ => Err(Failure::config(format!(
            "{} has some key files but lacks {}: delete the others too, and new ones are created",
            dir.display(),
            missing.join(", ")
        ))),
    }
}

/// Rotates the keys in `dir`: the next keys become the current ones. Processes with the old files are still understood until
/// the next rotation.
///
/// # Errors
/// If the files cannot be read or written.
pub fn rotate(dir: &Path) -> Result<(), Failure> {
    let next = |name: &str| KeyFile::read(&dir.join(name), KeyFile::secrets)?.next();
    write_all(dir, files(&[next(SERVICES)?, next(OPERATORS)?, next(CLIENTS)?, next(GATEWAYS)?])?)
}

/// Returns the texts of all files. The services' file must be written first, because it has the new keys of the others.
fn files(secrets: &[Secrets; 4]) -> Result<[(&'static str, String); 4], Failure> {
    let [services, operators, clients, gateways] = secrets.each_ref().map(Secrets::public);
    let mut texts = FILES.map(|name| (name, String::new()));
    for ((name, text), secrets) in texts.iter_mut().zip(secrets) {
        let known = |keys: &Generations| (*name == SERVICES).then(|| keys.clone());
        let file = KeyFile {
            secret: secrets.0.each_ref().map(SecretKey::reveal),
            services: services.clone(),
            operators: known(&operators),
            clients: known(&clients),
            gateways: known(&gateways),
        };
        *text = serde_yaml::to_string(&file).map_err(Failure::broken_invariant)?;
    }
    Ok(texts)
}

fn write_all(dir: &Path, files: [(&str, String); 4]) -> Result<(), Failure> {
    for (name, text) in files {
        replace(&dir.join(name), &text)?;
    }
    Ok(())
}

/// Replaces a file atomically. Only its owner may read it.
fn replace(path: &Path, text: &str) -> io::Result<()> {
    let new = path.with_extension("new");
    if new.exists() {
        fs::remove_file(&new)?;
    }
    let mut file = OpenOptions::new().write(true).create_new(true).mode(0o600).open(&new)?;
    file.write_all(text.as_bytes())?;
    file.sync_all()?;
    fs::rename(new, path)
}

impl KeyFile {
    /// Reads the file at `path` and returns what `take` extracts from it.
    fn read<T>(path: &Path, take: impl FnOnce(&Self) -> Result<T, KeyError>) -> Result<T, Failure> {
        let wrong = |error: &dyn Display| Failure::config(format!("keys: {}: {error}", path.display()));
        let text = fs::read_to_string(path).map_err(|error| {
            let is_of_local = path.ends_with(Path::new(FOLDER).join(OPERATORS));
            let hint = if is_of_local && error.kind() == io::ErrorKind::NotFound { FOLDER_GONE } else { "" };
            wrong(&format_args!("{error}{hint}"))
        })?;
        take(&Self::parse(&text).map_err(|error| wrong(&error))?).map_err(|error| wrong(&error))
    }

    fn parse(text: &str) -> Result<Self, KeyFileError> {
        // An error from serde may quote the text.
        serde_yaml::from_str(text).map_err(|_| KeyFileError::NoKeys)
    }

    fn keys(&self) -> Result<Keys, KeyError> {
        let [before, own, next] = self.secrets()?.0;
        let (Some(operators), Some(clients), Some(gateways)) =
            (&self.operators, &self.clients, &self.gateways)
        else {
            return Ok(Keys::connecting(own, self.services[IN_USE].parse()?));
        };
        Ok(Keys::listening(own, vec![before, next], public(operators)?, public(clients)?, public(gateways)?))
    }

    fn secrets(&self) -> Result<Secrets, KeyError> {
        let [before, own, next] = &self.secret;
        Ok(Secrets([before.parse()?, own.parse()?, next.parse()?]))
    }
}

fn public(keys: &Generations) -> Result<Vec<PublicKey>, KeyError> {
    keys.iter().map(|key| key.parse()).collect()
}

/// Three generations of one credential.
struct Secrets([SecretKey; 3]);

impl Secrets {
    fn new() -> Result<Self, Failure> {
        let new = || SecretKey::generate().map_err(Failure::failed);
        Ok(Self([new()?, new()?, new()?]))
    }

    fn next(self) -> Result<Self, Failure> {
        let [_, own, next] = self.0;
        Ok(Self([own, next, SecretKey::generate().map_err(Failure::failed)?]))
    }

    fn public(&self) -> Generations {
        self.0.each_ref().map(|secret| secret.public().to_string())
    }
}

#[cfg(test)]
mod tests {
    use std::os::unix::fs::PermissionsExt;
    use std::time::{Duration, Instant};

    use papo_transport::{Kind, Net, SocketOptions, ZmqContext, ZmqNet};

    use super::*;

    /// How long a peer that is admitted may take.
    const PATIENCE: Duration = Duration::from_secs(30);
    /// How long one that is not is given.
    const SILENCE: Duration = Duration::from_millis(1500);

    fn net(dir: &Path, name: &str) -> ZmqNet {
        let keys = read(&dir.join(name)).expect("it is a file of keys");
        ZmqNet::new(&ZmqContext::with_keys(keys).expect("libzmq has CURVE")).expect("a net")
    }

    /// Whether a request of `asker` reaches `service` within `limit`.
    fn reaches(asker: &mut ZmqNet, service: &mut ZmqNet, limit: Duration) -> bool {
        let options = SocketOptions { admits: Admits::Clients, ..SocketOptions::default() };
        let router = service.open(Kind::Router, &options).expect("a socket");
        let address = service.bind(router, "127.0.0.1:0".parse().expect("an address")).expect("a port");
        let request = asker.open(Kind::Request, &SocketOptions::default()).expect("a socket");
        asker.connect(request, address).expect("an address");
        asker.send(request, vec![b"?".to_vec()]).expect("it is queued");
        let end = Instant::now() + limit;
        let mut is_there = false;
        while !is_there && Instant::now() < end {
            service.wait(Some(Duration::from_millis(5)), &mut Vec::new());
            is_there = service.receive(router).is_some();
        }
        is_there
    }

    #[test]
    fn only_keys_at_most_one_rotation_apart_are_compatible() {
        let temporary = tempfile::tempdir().expect("there is room");
        let generations = ["first", "second", "third", "fourth"].map(|name| temporary.path().join(name));
        create(&generations[0]).expect("nothing is there");
        for pair in generations.windows(2) {
            fs::create_dir(&pair[1]).expect("nothing is there");
            for name in FILES {
                fs::copy(pair[0].join(name), pair[1].join(name)).expect("it is there");
            }
            rotate(&pair[1]).expect("the keys are there");
        }
        for name in [SERVICES, CLIENTS, GATEWAYS] {
            let mut first = net(&generations[0], name);
            let mut second = net(&generations[1], name);
            let service = |at: usize| net(&generations[at], SERVICES);
            assert!(reaches(&mut first, &mut service(1), PATIENCE), "an old {name}, a new service");
            assert!(reaches(&mut second, &mut service(0), PATIENCE), "a new {name}, an old service");
            assert!(!reaches(&mut first, &mut service(3), SILENCE), "{name} of long ago");
        }
    }

    #[test]
    fn key_files_are_readable_by_their_owner_only_and_never_overwritten() {
        let dir = tempfile::tempdir().expect("there is room");
        create(dir.path()).expect("nothing is there");
        for name in FILES {
            let mode = fs::metadata(dir.path().join(name)).expect("it is there").permissions().mode();
            assert_eq!(mode & 0o777, 0o600, "{name}");
        }
        let before = fs::read(dir.path().join(CLIENTS)).expect("it is there");
        create(dir.path()).expect("they are there");
        assert_eq!(fs::read(dir.path().join(CLIENTS)).expect("it is there"), before);
        fs::remove_file(dir.path().join(SERVICES)).expect("it is there");
        assert!(create(dir.path()).is_err(), "new keys of services would not fit the others");
    }

    #[test]
    fn invalid_key_files_are_refused_without_showing_their_content() {
        let dir = tempfile::tempdir().expect("there is room");
        create(dir.path()).expect("nothing is there");
        let path = dir.path().join(CLIENTS);
        let text = fs::read_to_string(&path).expect("it is there");
        let secret = text.lines().nth(1).expect("a key").trim_start_matches(['-', ' ']).to_owned();
        for wrong in [text.replace(&secret, &secret[1..]), text.replacen("secret:", &format!("{secret}:"), 1)]
        {
            fs::write(&path, wrong).expect("there is room");
            let told = read(&path).expect_err("it is wrong").to_string();
            assert!(told.contains("clients.yaml") && !told.contains(&secret[2..]), "{told}");
        }
    }
}
