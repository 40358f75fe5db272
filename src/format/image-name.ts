const DOMAIN = /^(?:[a-z0-9](?:[a-z0-9.-]*[a-z0-9])?|\[[0-9a-f:]+\])(?::\d{1,5})?$/;
const FOLDER = /^[a-z0-9]+(?:(?:[._]|__|-+)[a-z0-9]+)*$/;

/**
 * Returns the start of image names, such as `registry.example.com:5000/k8s`: a registry, and a
 * folder in it if there is one. Undefined for other text. Programs take a first part without a dot
 * or port for a folder of Docker Hub, so a registry needs one.
 */
export function imagePrefix(text: string): string | undefined {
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
