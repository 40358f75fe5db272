import { expect, it } from 'vitest';
import { planWithTexts, stackedDesign } from '../../../testing/plans/planned.ts';

it('puts old and new names in the certificates, one master at a time', () => {
  const [from, to] = [stackedDesign(3), stackedDesign(3)];
  to.cluster.endpoint = 'new.example';
  const { plan, steps } = planWithTexts(from, to);
  const [step] = steps('renew-names');
  expect(step?.run.match(/phase certs apiserver/g)).toHaveLength(3);
  expect(step?.run).toMatch(
    /--apiserver-cert-extra-sans "\$\(openssl.*\),"api\.example\.internal,\S*new\.example/,
  );
  expect(plan.steps.some(({ losesApi }) => losesApi)).toBe(false);
});

it('asks the certificate, not the design, whether it has a VIP that clients move to', () => {
  const [from, to] = [stackedDesign(3), stackedDesign(3)];
  to.cluster.endpoint = '10.0.0.100';
  const { titles, steps } = planWithTexts(from, to);
  expect(titles[1]).toBe('Add 10.0.0.100 to the API server certificates');
  expect(steps('renew-names')[0]?.run).toMatch(
    /-checkip 10\.0\.0\.100 -in \S+ \| grep "does match" \|\| \{ mkdir .* phase certs apiserver/,
  );
});
