//! Previews of links: fetches a public page, and finds its title and description.
//!
//! [`first_link`] chooses the link, a [`Fetcher`] gets its [`Document`] where the [`Guard`] allows it, and that gives a [`Summary`].
//! The caller limits how many pages are fetched at once.

mod document;
mod fetch;
mod guard;
mod tags;
#[cfg(test)]
mod tests;

pub use document::{Document, Summary};
pub use fetch::{Fetcher, NoPreview};
pub use guard::{Guard, Host};
pub use papo_core::chat::first_link;
