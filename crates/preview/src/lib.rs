//! Previews of links: fetches a public page, and finds its title and description.
