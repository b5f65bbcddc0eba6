//! A simulated AWS account for Lambda functions in any language.
