//! Finds the attachments and pictures whose bytes are in the export.

use std::hash::{BuildHasher, RandomState};

use unicode_normalization::UnicodeNormalization;

use crate::container::{Container, Entry};
use crate::text::label;
use crate::{Error, spellings};

/// Where Mattermost's tools put files. The rest of the folder around a bare file is the operator's own.
const BESIDE: [&str; 3] = ["data/", "exported_emoji/", "bulk-export-attachments/"];

/// The files by the hashes of their keys, which take less memory than paths.
#[derive(Default)]
pub(crate) struct Packed {
    hasher: RandomState,
    sorted: Vec<Listed>,
}

struct Listed {
    /// The hash of its key in lower case.
    folded: u64,
    exact: u64,
    entry: Entry,
}

impl Packed {
    /// Lists and verifies the files below `root` for whose path there is a key.
    pub(crate) fn list(
        container: &Container,
        root: &str,
        mut key: impl FnMut(&str) -> Option<String>,
    ) -> Result<Self, Error> {
        let mut packed = Self::default();
        container.walk(&mut |path, entry| {
            if let Some(key) = path.strip_prefix(root).and_then(&mut key) {
                container.verify(path, &entry)?;
                let folded = packed.hasher.hash_one(key.to_lowercase());
                packed.sorted.push(Listed { folded, exact: packed.hasher.hash_one(key), entry });
            }
            Ok(())
        })?;
        packed.sorted.sort_unstable_by_key(|it| (it.folded, it.exact));
        Ok(packed)
    }

    pub(crate) fn find(&self, container: &Container, key: &str) -> Result<Option<Entry>, Error> {
        if let Container::Bare(_, Some(folder)) = container
            && let Some(root) = BESIDE.iter().find(|it| key.starts_with(**it))
        {
            let paths = [folder.join(key), folder.join(key.nfd().collect::<String>())];
            let entry =
                |path| Entry::inside(&folder.join(root), path).ok_or_else(|| Error::Symlink(label(key)));
            return paths.iter().find(|path| path.is_file()).map(|path| entry(path.as_path())).transpose();
        }
        let hashes = (self.hasher.hash_one(key.to_lowercase()), self.hasher.hash_one(key));
        let found = match self.sorted.binary_search_by_key(&hashes, |it| (it.folded, it.exact)) {
            Ok(at) => Some(&self.sorted[at]),
            Err(_) if self.sorted.is_empty() => None,
            Err(_) => self.find_garbled(key),
        };
        Ok(found.map(|it| it.entry.clone()))
    }

    /// The file whose key packing has made of this one, unless several keys fit.
    fn find_garbled(&self, key: &str) -> Option<&Listed> {
        let mut found = spellings::all(key).into_iter().flat_map(|spelling| {
            let folded = self.hasher.hash_one(spelling);
            let start = self.sorted.partition_point(|it| it.folded < folded);
            self.sorted[start..].iter().take_while(move |it| it.folded == folded)
        });
        let first = found.next()?;
        found.all(|other| other.exact == first.exact).then_some(first)
    }
}
