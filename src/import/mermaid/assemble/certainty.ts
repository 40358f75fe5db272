import { ipFamily } from '../../../design/model/network/ip.ts';
import { diagramClasses } from '../../../picture/mermaid/classes.ts';
import { apiServersId } from '../../../picture/mermaid/words.ts';
import { parseWorkerCount, rolesInHostLabel } from '../own-views/view-habits.ts';
import { interpretationOf } from '../simplify/drawing.ts';
import type { Recognised } from './recognised.ts';

/** A name, a program with its port, or an endpoint with its kind, as Quorate's views write them. */
const ownName =
  /^(?:[^\s()]+(?: :\d+| \((?:DNS|direct|kube-vip|(?:cloud|external) load balancer|proxy on each node|直连|节点本地代理|云负载均衡|外部负载均衡器)\))?|api server)$/;
const ownDetail = /^(?:[\w-]+(?:\.[\w-]+)+|also a worker|兼作工作节点)$/;
const ownLineLabel = /^(?:vrrp|VRRP(?:: active|: standby|：主用|：备用))$/;

/**
 * Whether the reading of a diagram needs no confirmation: the user has corrected each part, or
 * Quorate drew the diagram and each label still has a form that Quorate writes.
 */
export function isCertainDiagram({ drawing, parts }: Recognised): boolean {
  const isCorrected = (id = ''): boolean => interpretationOf(drawing, id).forced !== undefined;
  const { origin, vertices, edges } = drawing.original.flowchart;
  if (origin === 'unedited' || parts.every(({ shapes }) => isCorrected(shapes[0]))) return true;
  if (origin === undefined && !vertices.some(({ stated }) => stated)) return false;
  return (
    edges.every(({ label }) => !label || ownLineLabel.test(label)) &&
    vertices.every(({ id, label, stated, classes }) => {
      const [name = '', ...lines] = label.split('\n');
      const hasRole =
        interpretationOf(drawing, id).roles.length > 0 ||
        classes.includes(diagramClasses.host.name) ||
        /\((?:direct|直连)\)$/.test(name);
      const isCount = id === apiServersId || parseWorkerCount(name) !== undefined;
      const isNamed = hasRole && (ownName.test(name) || isCount);
      return isCorrected(id) || ((stated !== undefined || isNamed) && lines.every(isOwnDetail));
    })
  );
}

const isOwnDetail = (line: string): boolean =>
  ownDetail.test(line) || ipFamily(line) !== undefined || rolesInHostLabel(`\n${line}`).length > 0;
