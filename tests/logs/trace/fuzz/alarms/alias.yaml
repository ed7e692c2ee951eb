apiVersion: v1
a: &a [[x, !!str 1]]
b: [*a, *a]
