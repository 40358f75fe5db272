/**
 * Matches unrendered placeholders of shells, Compose, Ansible, Terraform, Puppet and sed scripts.
 * The length limits avoid quadratic time on a line full of braces.
 */
export const programMarks =
  /\{\{.{0,200}?\}\}|\{%.{0,200}?%\}|%\{~?\s{0,9}(?:for|if|else|end).{0,200}?\}|<%.{0,200}?%>|\$\{[^}]{0,200}\}|\$\([^)]{0,200}\)|\$[A-Z][A-Z0-9_]*|#[A-Z][A-Z0-9_]{0,200}#(?!#)|\b__[A-Z][A-Z0-9_]{0,200}__\b|@[A-Z][A-Z0-9_]{0,200}@/;

/**
 * Further placeholders that count only inside a value. Elsewhere they can be real syntax, such as
 * NGINX's `$host`.
 */
const valueMarks = /<%|\$[({a-z_]|\{\{|#[a-z][a-z0-9_]*#|<[A-Za-z][\w .-]*>|\bx+(?:\.x+){3}\b/i;

/** Whether a value contains a placeholder instead of a real name, address or number. */
export function hasPlaceholder(value: string): boolean {
  return programMarks.test(value) || valueMarks.test(value);
}

/**
 * Whether `host` is a placeholder for an address, as in `server master1 master1_ip:6443`. Names
 * with dots and cloud names such as `ip-10-0-0-11` are real.
 */
export function isAddressPlaceholder(host: string): boolean {
  if (hasPlaceholder(host)) return true;
  if (host.includes('.') || /^ip(?:-\d{1,3}){4}$/i.test(host)) return false;
  const words = host
    .replace(/([a-z])([A-Z])/g, '$1 $2')
    .toLowerCase()
    .split(/[^a-z]+/);
  return words.some((word) => /^(?:ips?|ipv[46]|ip_?addr(?:ess)?|addr(?:ess)?)$/.test(word));
}
