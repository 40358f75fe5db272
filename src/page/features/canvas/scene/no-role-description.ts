/**
 * Removes React Flow's role descriptions “node” and “edge”. The accessible names already say what a
 * shape or link is, in the language of the page.
 */
export const noRoleDescription = { 'aria-roledescription': undefined } as const;
