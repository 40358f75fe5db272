/**
 * Returns a unique id: 128 random bits in hexadecimal. `crypto.randomUUID` is missing on pages
 * served over plain HTTP, for example on a company's intranet.
 */
export function newId(): string {
  const bytes = crypto.getRandomValues(new Uint8Array(16));
  return Array.from(bytes, (byte) => byte.toString(16).padStart(2, '0')).join('');
}
