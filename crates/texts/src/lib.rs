//! The texts of the page, mails and pushes. Each language has one catalogue, `languages/TAG.ftl`, in [Fluent](https://projectfluent.org).
//!
//! [`Language`] words a text at run time. [`page`] compiles the page's texts to JavaScript, while the web app is built. Both take a
//! missing text from English.

mod catalogue;
mod language;
pub mod page;

pub use catalogue::{Catalogue, ENGLISH};
pub use fluent_bundle::FluentValue as Value;
pub use language::Language;
