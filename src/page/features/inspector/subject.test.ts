import { describe, expect, it } from 'vitest';
import { renderMessage } from '../../../design/model/message.ts';
import { visibleProperties } from '../../../design/model/properties/registry.ts';
import { propertyValueError } from './subject.ts';

describe('propertyValueError', () => {
  it('refuses invalid values and names the limit', () => {
    const problem = propertyValueError('load-balancer', 'port', 70_000);
    expect(problem && renderMessage(problem, 'en')).toBe('Must be at most 65535.');
    expect(propertyValueError('host', 'name', 'x'.repeat(513))).toBeDefined();
    expect(propertyValueError('etcd-cluster', 'heartbeatInterval', 1.5)).toBeDefined();
    expect(propertyValueError('cluster', 'kubernetesVersion', 'v1.35.0')).toBeDefined();
  });

  it('accepts a value that a rule reports', () => {
    expect(propertyValueError('host', 'addresses', ['no address'])).toBeUndefined();
    expect(propertyValueError('vip', 'virtualRouterId', 300)).toBeUndefined();
  });
});

describe('visibleProperties', () => {
  const names = (elements: readonly { software: string }[]): string[] =>
    visibleProperties('load-balancer', elements).map(([name]) => name);

  it('leaves out what does not matter, and what several elements cannot share', () => {
    const [haproxy, nginx] = [{ software: 'haproxy' }, { software: 'nginx' }];
    expect(names([haproxy])).toEqual(expect.arrayContaining(['priority', 'checkInterval']));
    expect(names([nginx])).not.toContain('checkInterval');
    expect(names([haproxy, haproxy])).not.toContain('priority');
    expect(names([haproxy, nginx])).not.toContain('checkInterval');
  });
});
