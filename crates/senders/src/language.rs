//! The languages of a notice.

#[derive(Clone, Copy)]
pub(crate) enum Language {
    English,
    Portuguese,
}

impl Language {
    pub(crate) fn pick<T>(self, english: T, portuguese: T) -> T {
        match self {
            Self::English => english,
            Self::Portuguese => portuguese,
        }
    }

    /// Returns the last item of a list that leaves out `count` items, if it leaves out any.
    pub(crate) fn more_item(self, count: usize) -> Option<String> {
        (count > 0).then(|| self.pick(format!("- and {count} more"), format!("- e mais {count}")))
    }
}
