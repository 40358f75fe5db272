import { templateNamed, type Template } from '../model/templates/registry.ts';
import { memoizeWeak } from '../model/utils/memoize.ts';
import { domainChain, indexTopology, type TopologyIndex } from './topology-index.ts';

/** All that the title of a template can describe. Names, addresses and workers are not part of it. */
function outlineOf(index: TopologyIndex): string {
  const { cluster, endpoints, etcdClusters } = index.topology;
  return JSON.stringify([
    cluster.environment,
    endpoints.map((each) => [each.kind, each.kind === 'cloud-lb' && each.provider]),
    etcdClusters.map(({ placement }) => placement),
    [...index.loadBalancers, ...index.controlPlanes, ...index.etcdMembers].map((component) => [
      component.kind,
      component.host,
      domainChain(index, index.hosts.get(component.host)?.failureDomain).map(({ id, kind }) => [
        id,
        kind,
      ]),
      index.linksFrom.get(component.id)?.some((link) => link.mode === 'standby') ?? false,
    ]),
  ]);
}

const outlineOfTemplate = memoizeWeak((template: Template) =>
  outlineOf(indexTopology(template.build())),
);

/** The template that a design is named after, as long as its control plane is that of the template. */
export function unchangedTemplate(index: TopologyIndex): Template | undefined {
  const template = templateNamed(index.topology.metadata.name);
  return template && outlineOfTemplate(template) === outlineOf(index) ? template : undefined;
}
