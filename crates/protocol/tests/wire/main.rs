//! Tests of the wire format from outside: bytes that existing clients fixed, and properties of everything that can be sent.

mod addresses;
mod anything_goes;
mod bad_requests;
mod between_services;
mod bounded_json;
mod files;
mod fuzz;
mod golden;
mod name_search;
mod old_clients_ask;
mod old_clients_read;
mod round_trips;
mod values;

#[global_allocator]
static ALLOCATOR: papo_fuzz::Counting = papo_fuzz::Counting;
