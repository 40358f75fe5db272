/** Stacking order: links are above domains and below everything else. */
export const depthOf = {
  domain: 0,
  deadLink: 19,
  link: 20,
  activeLink: 21,
  shape: 30,
  row: 40,
  moving: 100,
};
