//! Turns the course into HTML: a website built with mdBook, or a single page.

pub mod cache;
mod html;
pub mod mdbook;
mod output_dir;
mod single_page;
pub mod site;

pub use output_dir::OutputDir;
pub use single_page::SinglePage;
