/** Common ports that are never kube-apiserver's. */
const otherPorts = new Set([80, 2379, 2380, 5432, 8080, 9345, 10250, 22623]);

/** Usual names of the frontend or backend for the API, such as `kube-api` and `k8s-masters`. */
const apiNames =
  /api[-_.]?server|(?:kube|k8s|openshift|okd|ocp).*(?:api|master|control)|(?:master|control).*(?:kube|k8s)/i;

/**
 * Whether a proxy forwards to API servers, recognised by their usual port or otherwise by name.
 * @param ports undefined for one that is unknown
 */
export function looksLikeApiBackend(
  ports: readonly (number | undefined)[],
  names: readonly string[],
): boolean {
  if (ports.includes(6443)) return true;
  if (ports.every((port) => port !== undefined && otherPorts.has(port))) return false;
  // Excludes web traffic on port 443, whose names can also match `apiNames`.
  const isWeb = ports.includes(443) && names.some((name) => /gateway|ingress|web|http/i.test(name));
  return !isWeb && names.some((name) => apiNames.test(name));
}

/** Whether `text` requests `/readyz`, `/healthz` or `/livez`. Each counts as a readiness check. */
export function requestsHealthPath(text: string): boolean {
  return /\/(?:readyz|healthz|livez)\b/.test(text);
}
