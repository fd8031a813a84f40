module diminuendo

go 1.24
