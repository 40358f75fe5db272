import { localizedTexts } from '../../../design/model/message.ts';

/** The import notes for a diagram: assumptions, missing values and unrecognised parts. */
export const noteTexts = localizedTexts({
  pathNotRead:
    'Only the hosts and their locations were read, not the request path. Check the API endpoint, the links and the load balancer software, or import the “Cluster” view.',
  vipAddress: 'The diagram has no address for VIP {name}. Enter it.',
  vipAssumed: 'The diagram has no VIP for {members}. {name} is assumed.',
  kubeVipAssumed: 'VIP {name} points directly to masters, so kube-vip is assumed.',
  priorities:
    'VRRP priorities follow the order of the load balancers in the diagram, and a standby gets the lowest: {priorities}.',
  eitherSoftware: 'The label of {names} could mean either HAProxy or NGINX. HAProxy is assumed.',
  noSoftware: 'The diagram does not show which software runs on {names}. HAProxy is assumed.',
  portOnMaster:
    'Port 8443 is assumed for {names}, because the API server on the same host uses port 6443.',
  chooser:
    'The diagram does not show how clients choose between {names}, so no endpoint was added.',
  noForwarding: 'The diagram has no line from {names} to a master.',
  storesAssumed:
    'The diagram has no line from {names} to etcd. {cluster} is assumed, because it is the only cluster.',
  noEtcd: 'The diagram does not show etcd for {names}, so none was added.',
  renamed:
    'These hostnames were changed to follow RFC 1123 (lower-case letters, digits, hyphens): {names}.',
  numbered:
    'Some components had the same label, so their names now include a location or a number: {names}.',
  addresses: 'The diagram has no addresses for these hosts: {names}.',
  domains: 'The diagram does not show any regions, zones or racks, so none were added.',
  defaults:
    'Settings that a diagram does not show use their defaults: Kubernetes {version}, pod network {pods}, service network {services}, API server port 6443.',
  noApiName: 'The diagram has no DNS name for the API.',
  plural: 'The label of {names} is plural but does not say how many. One of each was added.',
  leftOut:
    'These shapes are not part of a control plane, so they and their connections were saved as notes: {names}.',
  notExpanded:
    'The numbers in these labels would make the design too large, so only one of each was added: {names}.',
  unreadLines: 'These connections have no meaning in a design and were skipped: {lines}.',
  lineLabels: 'These connection labels were not used: {labels}.',
});

const mostListed = 12;

/** Shortens a list for use in a sentence. */
export function shortList(items: readonly string[]): readonly string[] {
  const distinct = [...new Set(items)];
  const shown = distinct.slice(0, mostListed).map((item) => item.slice(0, 80));
  const rest = distinct.length - shown.length;
  return rest > 0 ? [...shown, `… (+${rest})`] : shown;
}

/** The notes that call absent what the request path of the view `zones` shows. `pathNotRead` replaces them. */
export const notesAboutPath = new Set([
  noteTexts.noSoftware,
  noteTexts.chooser,
  noteTexts.noForwarding,
  noteTexts.storesAssumed,
  noteTexts.noApiName,
]);
