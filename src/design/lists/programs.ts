import type { ComponentKind } from '../model/topology.ts';

/** The programs that are recognised in host lists, in lower case and without a leading `kube-`. */
const programs = new Set(
  `apiserver controller-manager scheduler etcd keepalived haproxy nginx kubelet proxy kubeadm kubectl
  docker containerd cri-o flannel flanneld calico cilium coredns harbor`.split(/\s+/),
);

/** The program that a word such as `kube-apiserver` or `etcd01` names. */
export function programOf(word: string): string | undefined {
  const plain = word
    .trim()
    .toLowerCase()
    .replace(/^(?:kube-|stacked )|-?\d{1,3}$| l4$/g, '');
  // `proxy` counts only as part of `kube-proxy`, because any other proxy can be the load balancer.
  const isOther = plain === 'proxy' && !/kube/i.test(word);
  return programs.has(plain) && !isOther ? plain : undefined;
}

/** Whether a phrase such as “no etcd” or “external etcd” says that a host lacks a program. */
const deniesProgram = (phrase: string): boolean => /\b(?:no|not|without|external)\b/i.test(phrase);

/** The programs that a cell lists. Phrases such as “no etcd” or “etcd client” do not count. */
export function programsIn(cell: string): ReadonlySet<string> {
  const found = cell
    .normalize('NFKC')
    .split(/[,;+/&、\n]|<br ?\/?>/)
    .flatMap((item) => {
      const words = item.split(' ').flatMap((word) => programOf(word) ?? []);
      const isList = words.length > 1 && !deniesProgram(item);
      return programOf(item) ?? (isList ? words : []);
    });
  return new Set(found);
}

/**
 * The roles that follow from a host's programs. The kubelet implies none, because every node has
 * one. Nor do HAProxy and nginx without keepalived, which may serve only their own node.
 */
export function rolesOfPrograms(found: ReadonlySet<string>): ComponentKind[] {
  const proofs = [
    ['apiserver', 'control-plane'],
    ['etcd', 'etcd'],
    ['keepalived', 'load-balancer'],
  ] as const;
  return proofs.flatMap(([program, role]) => (found.has(program) ? [role] : []));
}

/** The software of a load balancer, if a cell names exactly one. */
export function softwareInCell(cell = ''): 'haproxy' | 'nginx' | undefined {
  const text = cell.normalize('NFKC').toLowerCase();
  const named = (['haproxy', 'nginx'] as const).filter((each) => text.includes(each));
  return named.length === 1 ? named[0] : undefined;
}
