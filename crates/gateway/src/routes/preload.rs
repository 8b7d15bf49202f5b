//! `/api/preload/`: the files that point an older Bolt at Papo.

use axum::Router;
use axum::routing::get;

use super::Web;

pub(super) fn routes() -> Router<Web> {
    Router::new()
        .route("/api/preload/sitecustomize.py", get(include_str!("../../preload/sitecustomize.py")))
        .route("/api/preload/papo.cjs", get(include_str!("../../preload/papo.cjs")))
}
