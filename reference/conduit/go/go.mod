module conduit

go 1.24
