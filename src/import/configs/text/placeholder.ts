/**
 * Marks that somebody must still replace: variables of shells, Compose, Ansible, Terraform, Puppet
 * and sed scripts. The lengths are limited, so that the time does not grow with the square of a line
 * of braces.
 */
export const programMarks =
  /\{\{.{0,200}?\}\}|\{%.{0,200}?%\}|%\{~?\s{0,9}(?:for|if|else|end).{0,200}?\}|<%.{0,200}?%>|\$\{[^}]{0,200}\}|\$\([^)]{0,200}\)|\$[A-Z][A-Z0-9_]*|#[A-Z][A-Z0-9_]{0,200}#(?!#)|\b__[A-Z][A-Z0-9_]{0,200}__\b|@[A-Z][A-Z0-9_]{0,200}@/;

/** Further marks, which are other things elsewhere in a file: `$host` is a variable of NGINX. */
const valueMarks = /<%|\$[({a-z_]|\{\{|#[a-z][a-z0-9_]*#|<[A-Za-z][\w .-]*>|\bx+(?:\.x+){3}\b/i;

/** Whether a value contains a mark instead of a real name, address or number. */
export function hasPlaceholder(value: string): boolean {
  return programMarks.test(value) || valueMarks.test(value);
}

/**
 * Whether a word stands for an address, as in `server master1 master1_ip:6443`. Real names differ:
 * a name with dots, and names such as `ip-10-0-0-11`, which clouds assign.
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
