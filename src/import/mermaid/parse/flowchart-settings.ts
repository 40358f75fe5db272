/**
 * Removes Mermaid's default settings for other diagram types. Mermaid copies all settings for each
 * shape, which takes longer than parsing it. Without them, a flowchart is read in half the time.
 *
 * @param defaults Mermaid's `mermaidAPI.defaultConfig`, which is changed. Call Mermaid's
 *   `initialize` after this
 */
export function dropNonFlowchartDefaults(defaults: object): void {
  for (const [kind, settings] of Object.entries(defaults)) {
    if (kind === 'flowchart' || Array.isArray(settings)) continue;
    if (typeof settings !== 'object' || settings === null) continue;
    for (const name of Object.keys(settings)) {
      // Keeps `defaultRenderer`, which Mermaid needs to recognise diagram types.
      if (name !== 'defaultRenderer') Reflect.deleteProperty(settings, name);
    }
  }
}
