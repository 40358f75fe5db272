import { expect, it } from 'vitest';
import { zipBundle } from './zip/zip.ts';
import { templates } from '../design/model/templates/registry.ts';
import { buildDesignBundle } from './design-bundle.ts';

it.each(templates)('gives the same bytes for the same design: $id', (template) => {
  const zip = () => zipBundle(buildDesignBundle(template.build(), 'zh'));
  expect(zip()).toEqual(zip());
});
