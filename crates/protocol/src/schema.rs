//! The JSON Schemas of types whose encoding is written by hand.

use std::borrow::Cow;

use schemars::{JsonSchema, Schema, SchemaGenerator, json_schema};

use super::operation::Color;
use super::query::Limit;
use super::{ConversationTopic, FileId};
use crate::log::{Blob, NameRef, Text};

macro_rules! schemas {
    ($($Type:ident: $schema:tt,)*) => {
        $(impl JsonSchema for $Type {
            fn inline_schema() -> bool {
                true
            }

            fn schema_name() -> Cow<'static, str> {
                stringify!($Type).into()
            }

            fn json_schema(_: &mut SchemaGenerator) -> Schema {
                json_schema!($schema)
            }
        })*
    };
}

schemas! {
    NameRef: {"type": "string"},
    Text: {"type": "string"},
    ConversationTopic: {"type": "string"},
    Color: {"type": "string", "pattern": "^#[0-9a-fA-F]{6}$"},
    FileId: {"type": "string", "pattern": "^[0-9a-fA-F]{16}$"},
    Blob: {"type": "string", "format": "binary"},
    Limit: {"type": ["integer", "null"], "minimum": 0},
}
