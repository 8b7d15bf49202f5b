//! Finds out which faults are possible here, and why the others are not.

use std::collections::BTreeMap;
use std::io;
use std::path::Path;

use crate::fault::FaultKind;
use papo_kit::Volume;
use papo_kit::cluster::Shape;

/// What the machine and the shape of the cluster allow.
#[derive(Clone, Debug)]
pub struct Capabilities {
    shape: Shape,
    /// Why no file system can be mounted. `None` if it can.
    no_mounts: Option<String>,
    /// Whether there are programs of a previous release.
    has_previous: bool,
    has_faketime: bool,
}

impl Capabilities {
    /// Tries to mount a file system in `folder`.
    ///
    /// # Errors
    /// If the folder cannot be written.
    pub fn detect(shape: Shape, folder: &Path, previous: Option<&Path>) -> io::Result<Self> {
        std::fs::create_dir_all(folder)?;
        Ok(Self {
            shape,
            no_mounts: Volume::try_here(folder).err().map(|error| error.to_string()),
            has_previous: previous.is_some(),
            has_faketime: crate::clock::library().is_some(),
        })
    }

    /// Returns why a kind of fault is impossible, or `None` if it is possible.
    pub fn forbid(&self, kind: FaultKind) -> Option<String> {
        if let Some(why) = kind.impossible_with(self.shape.servidores) {
            return Some(why.to_owned());
        }
        match kind {
            FaultKind::FullDisk | FaultKind::ReadOnly => {
                self.no_mounts.as_ref().map(|why| format!("no file system can be mounted here: {why}"))
            }
            FaultKind::Release if !self.has_previous => {
                Some("there are no programs of a previous release: --previous DIR".to_owned())
            }
            FaultKind::Log(_) if self.has_previous => {
                Some("the previous release does not repair its log".to_owned())
            }
            FaultKind::Clock(_) if !self.has_faketime => Some("libfaketime is not installed".to_owned()),
            _ => None,
        }
    }

    /// Splits these kinds into the possible ones and the others, with the reason for each.
    pub fn sort(&self, kinds: &[FaultKind]) -> (Vec<FaultKind>, BTreeMap<FaultKind, String>) {
        let why_not = |kind: &FaultKind| self.forbid(*kind).map(|why| (*kind, why));
        let forbidden: BTreeMap<FaultKind, String> = kinds.iter().filter_map(why_not).collect();
        (kinds.iter().copied().filter(|kind| !forbidden.contains_key(kind)).collect(), forbidden)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn fine() -> Capabilities {
        Capabilities { shape: Shape::default(), no_mounts: None, has_previous: false, has_faketime: true }
    }

    #[test]
    fn impossible_faults_are_reported_with_a_reason() {
        assert_eq!(fine().sort(&FaultKind::ALL).1.into_keys().collect::<Vec<_>>(), [FaultKind::Release]);
        assert_eq!(Capabilities { has_previous: true, ..fine() }.forbid(FaultKind::Release), None);
        let poor = Capabilities { no_mounts: Some("you must be root".to_owned()), ..fine() };
        let (possible, forbidden) = poor.sort(&FaultKind::ALL);
        assert_eq!(
            forbidden.keys().copied().collect::<Vec<_>>(),
            [FaultKind::FullDisk, FaultKind::ReadOnly, FaultKind::Release]
        );
        assert_eq!(possible.len() + forbidden.len(), FaultKind::ALL.len());
        assert!(forbidden[&FaultKind::FullDisk].contains("you must be root"), "{forbidden:?}");
    }
}
