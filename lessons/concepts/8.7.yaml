- slug: cloud
  name: "Cloud computing"
  search: [AWS, Azure, Google Cloud, rent servers, what is the cloud, own servers or cloud, compute, storage, network on demand, control plane, data plane, on premises]
  section: cloud
  labs: [autoscale]
  needs: [single-vs-distributed]
  definition: >-
    Compute, storage and network that customers rent on demand from a shared pool. They provision resources with an API call, scale them
    within minutes, and pay for what they use.
- slug: elasticity
  name: "Elasticity and autoscaling"
  terms: [autoscaling, horizontal scaling, vertical scaling]
  search: [autoscaling, add servers automatically, Black Friday, scale up or out, sudden traffic, scale up, scale out, scheduled scaling, target tracking, stabilisation window, traffic spike]
  section: elasticity
  labs: [autoscale]
  needs: [cloud]
  definition: >-
    Capacity follows demand, through larger machines (vertical scaling) or more of them (horizontal scaling). An autoscaler keeps a metric
    near its target, $n_{\text{new}} = \lceil n \cdot \text{measured} / \text{target} \rceil$, but it always lags because new instances take
    time to start.
- slug: service-models
  name: "Service models: IaaS, PaaS, SaaS"
  terms: [IaaS, PaaS, SaaS]
  search: [IaaS, PaaS, SaaS, Heroku, who is responsible for updates, managed service, shared responsibility, vendor lock-in]
  section: models
  labs: []
  needs: [cloud]
  definition: >-
    Three ways to divide the work between provider and customer: you rent machines (IaaS), deploy code onto a managed platform (PaaS), or
    use a finished application (SaaS). Under the shared responsibility model, your data and its access control remain yours in all three.
- slug: global-load-distribution
  name: "Global load distribution"
  terms: [GeoDNS]
  search: [send users to the nearest data center, GeoDNS, anycast, closest server, nearest data centre, global balancing, multi-region]
  section: global
  labs: [geo]
  needs: [latency-distance, ip-dns, regions-zones]
  definition: >-
    Routing each user to a region, by DNS answers (GeoDNS) or by one IP address that many sites announce (anycast). The best choice is the
    nearest region with free capacity.
- slug: lb-layers
  name: "Layer 4 and layer 7 load balancers"
  terms: [load balancer]
  search: [L4, L7, load balancer, HAProxy, nginx, types of load balancers, hardware, software, cloud load balancer, ELB, Envoy, TLS termination, upstream, connection draining]
  section: lb-layers
  labs: [balancing]
  needs: [lb-strategies, tcp, http]
  definition: >-
    A layer 4 load balancer chooses a backend for each connection, by IP addresses and ports. A layer 7 load balancer terminates TLS and
    routes each request by its content. Both exist as hardware, as software and as a cloud service.
- slug: lb-strategies
  name: "Load balancing algorithms"
  terms: [least connections, power of two choices]
  search: [spread requests over servers, distribute requests, round robin, sticky sessions, one server gets more requests than the others, which server gets the next request, choose a server, weighted round robin, least connections, IP hash, least response time, adaptive, passive health check, deep health check, shallow health check]
  section: lb-strategies
  labs: [balancing]
  needs: [sharding-hash]
  definition: >-
    Algorithms that choose the backend for the next request. Static ones (round robin, weights, IP hash) ignore the backends' current state,
    while dynamic ones use open connections, latency or reported load. With stale counts, power of two choices is safer than least
    connections.
- slug: regions-zones
  name: "Regions and availability zones"
  terms: [availability zone, static stability]
  search: [availability zone, AZ, us-east-1, what is a region, data center fails, fault isolation, multi-AZ, cross-zone, headroom]
  section: zones
  labs: [geo, autoscale]
  needs: [cloud, redundancy]
  definition: >-
    A region is a geographic location, and its availability zones are data centres with their own power and network, a millisecond or two
    apart. To survive the loss of one of $z$ zones, a service runs $z/(z-1)$ times the servers that it needs at 60 % utilisation.
- slug: serverless
  name: "Serverless"
  terms: [serverless, cold start]
  search: [Lambda, function as a service, FaaS, first call is slow, cold start, run code without a server, provisioned concurrency, invocation, pay per execution]
  section: serverless
  labs: [autoscale, studio]
  needs: [elasticity, containers]
  definition: >-
    The provider runs one instance of a function for each request in progress, and bills by the millisecond. If no instance is free, the
    request waits for a new one to start, which is a cold start.
- slug: containers
  name: "Containers"
  terms: [Dockerfile]
  search: [Docker, image, works on my machine, container or virtual machine, VM, layer, registry, cgroups, namespaces, CPU throttling, OOMKilled]
  section: containers
  labs: [autoscale]
  needs: [cloud, concurrency-parallelism]
  definition: >-
    A container is a process that runs from an image of an application with all its dependencies. The kernel limits what it sees
    (namespaces) and what it uses (cgroups). Containers are lightweight because they share a kernel, and their isolation is only as strong
    as that kernel.
- slug: kubernetes
  name: "Kubernetes"
  terms: [Kubernetes]
  search: [K8s, pod, deploy containers, orchestration, helm, many containers, reconcile, schedule, heal, discover, service discovery, manifest, Deployment, kubectl, kubelet, rolling update, requests and limits]
  section: kubernetes
  labs: [autoscale]
  needs: [containers, self-healing, consensus]
  definition: >-
    A container orchestrator whose controllers keep reconciling the actual state of a cluster with the desired state in its manifests. This
    gives it scheduling, self-healing, autoscaling, rolling updates and service discovery.
- slug: infrastructure-as-code
  name: "Infrastructure as code"
  terms: [infrastructure as code, Terraform]
  search: [Terraform, Ansible, set up servers by script, IaC, recreate servers, configuration drift, desired state, actual state, terraform plan, state file, declarative]
  section: iac
  labs: [autoscale]
  needs: [cloud, idempotency]
  definition: >-
    A declarative configuration in version control describes the desired resources. A tool such as Terraform shows how reality differs in a
    plan and then applies it, so a second run changes nothing.
- slug: cloud-cost
  name: "Cloud cost optimisation"
  terms: [reserved instance, spot instance]
  search: [AWS bill, save money, cloud is expensive, reduce costs, spot instances, cheaper servers, cheap hosting, cheapest way, scale down, cache, reserve, egress, rightsizing, on-demand, cost optimization]
  section: cost
  labs: [autoscale]
  needs: [elasticity, cache-invalidation]
  definition: >-
    You pay for what you run, so switch off idle instances, rightsize, cache, watch egress, and reserve what you need most of the time. A
    reserved instance at 60 % of the on-demand price pays off if you need it for more than 60 % of the hours.
