module diminuendo

go 1.27
