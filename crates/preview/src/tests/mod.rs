mod fetching;
mod parsing;
