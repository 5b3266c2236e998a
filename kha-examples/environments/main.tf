# Needs no provider: terraform_data stands in for a cloud's machines.
#   tofu apply && tofu output -json >outputs.json && kha validate -f prod.yaml --print

resource "terraform_data" "master" {
  count = 3
  input = {
    name       = "master-${count.index + 1}"
    private_ip = cidrhost("10.0.0.0/24", 11 + count.index)
    public_ip  = cidrhost("203.0.113.0/24", 11 + count.index)
  }
}

resource "terraform_data" "worker" {
  count = 2
  input = {
    name       = "worker-${count.index + 1}"
    private_ip = cidrhost("10.0.0.0/24", 21 + count.index)
    public_ip  = cidrhost("203.0.113.0/24", 21 + count.index)
  }
}

output "kha" {
  value = {
    masters = [for m in terraform_data.master[*].output : { name = m.name, address = m.private_ip, ssh = { address = m.public_ip } }]
    workers = [for m in terraform_data.worker[*].output : { name = m.name, address = m.private_ip, ssh = { address = m.public_ip } }]
  }
}

# output -json prints this in plain text. kha passes over it.
output "database_password" {
  value     = "only-an-example"
  sensitive = true
}
