import { readFileSync } from 'node:fs';
import { COMMAND_PATHS } from './command-mistakes.js';
import { applyEdits, nodesOf, type SyntaxNode } from './syntax.js';

export const SERVERS = {
  example: 'examples/node.mjs',
  student: 'tests/node/check/mutants/student-node.mjs',
};

export type ServerName = keyof typeof SERVERS;

export interface Mutant {
  /** Such as `example becomeLeader: role = 'leader'; → ;`. It does not change when other lines move. */
  readonly name: string;
  readonly server: ServerName;
  readonly source: string;
}

const DELETABLE = /^(?:Expression|Return|If|For|ForOf|While)Statement$/;
const COMPARISONS = ['<', '<=', '>', '>=', '===', '!=='];
const OTHER_OPERATORS: Record<string, string> = { '+': '-', '-': '+', '*': '/', '/': '*' };
const ROLES = ['follower', 'candidate', 'leader'];

/** Returns every text that replaces a node in some mutant. Texts other than the names of roles are not changed. */
function replacementsOf(node: SyntaxNode, textOf: (node: SyntaxNode) => string): string[] {
  const { type, operator, left, right, argument, value } = node;
  const operand = (side: SyntaxNode) =>
    /^(?:Binary|Logical)/.test(side.type) ? `(${textOf(side)})` : textOf(side);
  const withOperator = (other: string) => `${operand(left)} ${other} ${operand(right)}`;
  if (DELETABLE.test(type)) return [';'];
  if (type === 'BinaryExpression' && COMPARISONS.includes(operator)) {
    const isOrdered = [left, right].every(
      (side) => !/^(?:null|undefined|'.*')$|votedFor/.test(textOf(side)),
    );
    const others = isOrdered ? COMPARISONS : ['===', '!=='];
    return others.filter((other) => other !== operator).map(withOperator);
  }
  if (type === 'BinaryExpression') return [withOperator(OTHER_OPERATORS[operator] as string)];
  if (type === 'LogicalExpression')
    return [withOperator(operator === '&&' ? '||' : '&&'), textOf(left), textOf(right)];
  if (type === 'UnaryExpression' && operator === '!') return [textOf(argument)];
  if (type === 'UpdateExpression')
    return [textOf(node).replace('++', '--'), textOf(node).replace('--', '++')];
  if (type === 'MemberExpression' && node['optional']) return [textOf(node).replace('?.', '.')];
  if (/^Math\.m(?:in|ax)$/.test(textOf(node))) return ['Math.min', 'Math.max'];
  if (type !== 'Literal') return [];
  if (typeof value === 'number') return [`${value + 1}`, `${value - 1}`];
  if (typeof value === 'boolean') return [`${!value}`];
  if (value === null) return ['0'];
  return ROLES.includes(value) ? ROLES.map((role) => `'${role}'`) : [];
}

const oneLine = (text: string) => text.replaceAll(/\s+/g, ' ').replace(/(?<=^.{80}).+/, '…');

export function mutantsOf(server: ServerName): Mutant[] {
  const source = readFileSync(SERVERS[server], 'utf8');
  return [...syntaxMutantsOf(server, source), ...commandMutantsOf(server, source)];
}

function commandMutantsOf(server: ServerName, source: string): Mutant[] {
  return Object.entries(COMMAND_PATHS[server]).flatMap(
    ([path, { original, template, mistakes }]) => {
      if (!source.includes(original))
        throw new Error(`${SERVERS[server]} does not contain "${original}".`);
      return mistakes.map((mistake) => ({
        name: `${server} ${path}: command → ${mistake}`,
        server,
        source: source.replace(original, template.replace('$', mistake)),
      }));
    },
  );
}

/** Returns a mutant for each deleted statement, and each changed comparison, constant and operator. */
function syntaxMutantsOf(server: ServerName, source: string): Mutant[] {
  const textOf = ({ start, end }: SyntaxNode) => source.slice(start, end);
  const counts = new Map<string, number>();
  return nodesOf(source).flatMap(({ node, ancestors }) => {
    const place =
      ancestors.find(({ type }) => type === 'FunctionDeclaration')?.['id'].name ?? 'top';
    // A constant is named with the expression around it.
    const shown =
      node.type === 'Literal' || textOf(node).startsWith('Math')
        ? (ancestors[0] as SyntaxNode)
        : node;
    return replacementsOf(node, textOf)
      .filter((text) => text !== textOf(node))
      .map((text) => {
        const change = shown === node ? oneLine(text) : `${textOf(node)} to ${text}`;
        const name = `${server} ${place}: ${oneLine(textOf(shown))} → ${change}`;
        counts.set(name, (counts.get(name) ?? 0) + 1);
        const edit = { ...node, text: DELETABLE.test(node.type) ? text : `(${text})` };
        return {
          name: counts.get(name) === 1 ? name : `${name} #${counts.get(name)}`,
          server,
          source: applyEdits(source, [edit]),
        };
      });
  });
}
