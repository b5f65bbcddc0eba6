module exercises

go 1.25.0

require kit v0.0.0

replace kit => ../kit/go
