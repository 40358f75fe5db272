/**
 * `?for=ENTRY` imports only the translations that this entry point needs at startup. The build
 * extracts them.
 */
declare module '*.json?for=app/main.tsx' {
  const texts: Readonly<Record<string, string>>;
  export default texts;
}
declare module '*.json?for=embed/main.tsx' {
  const texts: Readonly<Record<string, string>>;
  export default texts;
}
