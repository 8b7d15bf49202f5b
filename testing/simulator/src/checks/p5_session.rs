//! P5: a client reads its own writes, and never reads an older state than before.

use papo_protocol::log::Index;

use super::{Check, broken};

const P: &str = "P5 session";

/// Checks a read. The client had seen `seen`, and the servidor had applied `applied` and had views as of `shown`.
///
/// # Errors
/// If the servidor was behind the client.
pub fn read(client: &str, seen: Index, applied: Index, shown: Index) -> Check {
    if applied < seen {
        return broken(P, format!("{client} had seen {seen}, and was let read backwards at {applied}"));
    }
    if shown < seen {
        return broken(P, format!("{client} had seen {seen}, and was shown pages as of {shown}"));
    }
    Ok(())
}

/// Reports an answer that denies an index which an earlier answer to the same client had.
///
/// # Errors
/// Always.
pub fn beyond_log(client: &str, seen: Index, last: Index) -> Check {
    broken(P, format!("{client} had seen {seen}, and was told that the log ends at {last}"))
}

/// Checks an answer as of `index` to a client that had seen `seen` before it asked.
///
/// # Errors
/// If the answer is older than what the client had seen.
pub fn answered(client: &str, seen: Index, index: Index) -> Check {
    if index < seen {
        return broken(P, format!("{client} had seen {seen}, and was answered as of {index}"));
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::super::testing::sentence;
    use super::*;

    #[test]
    fn reads_that_go_backwards_are_found() {
        assert_eq!(read("ana", 5, 5, 6), Ok(()));
        assert!(sentence(read("ana", 5, 4, 5)).contains("read backwards"));
        assert!(sentence(read("ana", 5, 5, 4)).contains("pages as of 4"));
        assert!(sentence(answered("ana", 5, 4)).contains("answered as of 4"));
        assert!(sentence(beyond_log("ana", 5, 4)).contains("the log ends at 4"));
    }
}
