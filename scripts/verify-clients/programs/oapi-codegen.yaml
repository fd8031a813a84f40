package: main
output: gateway.go
generate: { models: true, client: true }
output-options: { nullable-type: true }
