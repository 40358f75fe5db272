import { describe, expect, it } from 'vitest';
import { hole } from '../text/template.ts';
import { Jinja } from './jinja.ts';
import { unknownValue } from './values.ts';
import { TooMuchWork, Work } from './work.ts';

const variables: Record<string, unknown> = {
  hosts: ['a', 'b', 'c'],
  ports: { api: 6443, etcd: 2379 },
  rows: [
    { ip: '10.0.0.2', on: true },
    { ip: '10.0.0.1', on: false },
  ],
  fact: unknownValue,
};
const lookUpVariable = (name: string): unknown =>
  Object.hasOwn(variables, name) ? variables[name] : undefined;
const renderTemplate = (text: string): string | undefined =>
  new Jinja(new Work()).render(text, lookUpVariable)?.replaceAll(hole, '?');

describe('a template', () => {
  it.each([
    ['{% for h in hosts %}{{ h }}{{ "," if not loop.last }}{% endfor %}', 'a,b,c'],
    ['{% for h in hosts if h != "b" %}{{ loop.index }}{{ h }}{% endfor %}', '1a2c'],
    [
      '{% for name, port in ports.items() %}\n{{ name }}={{ port }}\n{% endfor %}',
      'api=6443\netcd=2379\n',
    ],
    ['{{ 100 - hosts.index("c") * 10 }}', '80'],
    ['{{ hosts[1:] | join(" ") }} {{ ",".join(hosts) }}', 'b c a,b,c'],
    ['{{ rows | selectattr("on") | map(attribute="ip") | first }}', '10.0.0.2'],
    ['{{ (rows | sort(attribute="ip")).0.ip }}', '10.0.0.1'],
    [String.raw`{{ hosts | map("regex_replace", "^(.*)$", "\\1:1") | join }}`, 'a:1b:1c:1'],
    ['{{ missing | default(8443) }} {{ missing.port is defined }}', '8443 False'],
    ['{{ "v1.9.0" is version("1.24", "<") }} {{ "a" is not in hosts }}', 'True False'],
    [
      '{% set all = [] %}{% for h in hosts %}{% do all.append(h) %}{% endfor %}{{ all }}',
      "['a', 'b', 'c']",
    ],
    [
      '{% macro url(h, port=1) %}{{ h }}:{{ port }}{% endmacro %}{{ url("a") }} {{ url("b", 2) }}',
      'a:1 b:2',
    ],
    ['{% raw %}{{ kept }}{% endraw %}{# not #}', '{{ kept }}'],
    ['{{ "10.0.0.1/24" | ansible.utils.ipaddr("address") }}', '10.0.0.1'],
  ])('renders %s', (text, result) => {
    expect(renderTemplate(text)).toBe(result);
  });

  it.each([
    ['{{ fact.address }}:{{ ports.api }}', '?:6443'],
    ['{{ fact | default(1) }} {{ missing }} {{ hosts | own_filter }}', '? ? ?'],
    ['{{ fact and false }} {{ fact or false }}', 'False ?'],
    ['priority {% if fact %}100{% else %}90{% endif %}', 'priority ?'],
    [
      '{% if fact %}\n state MASTER\n id 1\n{% else %}\n state BACKUP\n id 1\n{% endif %}',
      ' state ?\n id 1\n',
    ],
    ['{% set port = 1 %}{% if fact %}{% set port = 2 %}{% endif %}{{ port }}', '?'],
    ['{% for h in fact %}server {{ h }};{% endfor %}', 'server ?;'],
    ['{{ hosts.constructor }} {{ ports.__proto__ }} {{ hosts | toString }}', '? ? ?'],
    [`{{ "${'a'.repeat(40)}!" is match("(a+)+$") }}`, '?'],
  ])('leaves open what only a host can tell: %s', (text, result) => {
    expect(renderTemplate(text)).toBe(result);
  });

  it('keeps the type of a single expression, and of a text that is a list', () => {
    const jinja = new Jinja(new Work());
    expect(jinja.renderValue({ all: '{{ hosts }}' }, lookUpVariable)).toEqual({
      all: ['a', 'b', 'c'],
    });
    expect(
      jinja.renderValue("[{% for h in hosts %}'{{ h }}',{% endfor %}]", lookUpVariable),
    ).toEqual(['a', 'b', 'c']);
    expect(jinja.renderValue('[{{ hosts[0] }}]', lookUpVariable)).toBe('[a]');
  });

  it.each([
    ['loops', `${'{% for a in range(999) %}'.repeat(4)}${'{% endfor %}'.repeat(4)}`],
    ['a long range', '{{ range(99999999999) }}'],
    ['a text that doubles', `{% set a = "x" %}${'{% set a = a ~ a %}'.repeat(60)}`],
    ['a list that doubles', `{% set a = 1 %}${'{% set a = [a, a] %}'.repeat(60)}{{ a }}`],
    ['a list in itself', '{% set a = [] %}{{ a.append(a) }}{{ a }}'],
    ['replacements', `{{ "xxxxxxxxxx"${' | replace("x", "xxxxxxxxxx")'.repeat(12)} }}`],
    ['a macro that calls itself', '{% macro m() %}{{ m() }}{{ m() }}{% endmacro %}{{ m() }}'],
  ])('ends at the limit of its work: %s', (_, text) => {
    expect(() => renderTemplate(text)).toThrow(TooMuchWork);
  });
});
