# plan: write the kubelets' ConfigMap, for the hosts that join
within 60 "the kubelets' ConfigMap cannot be written" phase upload-config kubelet
