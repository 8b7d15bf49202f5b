//! Previews of links: fetches a public page, and finds its title and description.
//!
//! [`first_link`] chooses the link, a [`Fetcher`] gets its [`Document`] where the [`Guard`] allows it, and reads it until it has a [`Summary`].
//! The caller limits how many pages are fetched at once.

mod document;
mod fetch;
mod guard;
mod obstacle;
mod tags;
#[cfg(test)]
mod tests;

pub use document::{Document, Parsed, Summary};
pub use fetch::{Fetcher, NoPreview};
pub use guard::{Guard, Host};
pub use papo_protocol::first_link;
