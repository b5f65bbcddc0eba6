//! Tests interview preparation and mock interviews.

mod mock_coding;
mod mock_design;
mod preparation;
