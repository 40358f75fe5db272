const DOMAIN = /^(?:[a-z0-9](?:[a-z0-9.-]*[a-z0-9])?|\[[0-9a-f:]+\])(?::\d{1,5})?$/;
const FOLDER = /^[a-z0-9]+(?:(?:[._]|__|-+)[a-z0-9]+)*$/;

/**
 * Normalises a registry with an optional path, such as `registry.example.com:5000/k8s`. Undefined
 * if it is invalid. The host needs a dot or port, or container runtimes take it for a Docker Hub
 * namespace.
 */
export function normalizeImageRegistry(text: string): string | undefined {
  const [domain = '', ...folders] = text
    .trim()
    .replace(/^https:\/\//i, '')
    .replace(/\/$/, '')
    .split('/');
  const registry = domain.toLowerCase();
  const isRegistry = DOMAIN.test(registry) && /[.:]|^localhost$/.test(registry);
  return isRegistry && folders.every((folder) => FOLDER.test(folder))
    ? [registry, ...folders].join('/')
    : undefined;
}
