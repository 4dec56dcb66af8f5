import type { ExpressionErrorReason } from '../../core/edits/expression-error.js';
import type { ExpressionType } from '../../core/edits/expression-types.js';
import type { enExpressionErrors } from '../en/expression-errors.js';

const types: Readonly<Record<ExpressionType, string>> = {
  number: '数字',
  boolean: '真假值（true 或 false）',
  node: '服务器',
  nodes: '一组服务器',
  entries: '一组条目',
  log: '日志',
  indexes: '各服务器的索引',
  pair: '数对',
};

export const zhExpressionErrors: typeof enExpressionErrors = (
  reason: ExpressionErrorReason,
  nearest,
) => {
  switch (reason.kind) {
    case 'empty':
      return '这一行是空的。';
    case 'too-long':
      return `这一行超过了 ${reason.most} 个字符的上限。`;
    case 'unknown-symbol':
      return `“${reason.symbol}”在这里没有意义。`;
    case 'value-missing':
      return '这里缺少一个值。';
    case 'unexpected':
      return `“${reason.symbol}”不能放在这里。`;
    case 'unclosed':
      return `“${reason.symbol}”没有闭合。`;
    case 'unknown':
      return [
        `这里没有“${reason.name}”这个名称。`,
        `这一行可以使用 ${reason.variables.join('、')}。`,
        nearest === null ? '' : `是否应为“${nearest}”？`,
      ].join('');
    case 'type':
      return `这里需要${types[reason.expected]}，现在却是${types[reason.found]}。`;
    case 'type-mismatch':
      return `${types[reason.left]}和${types[reason.right]}无法比较。`;
    case 'no-order':
      return '只有数字才能比较大小。';
    case 'one-comparison':
      return '一次只能比较两个值，多个比较用 and 连接。';
  }
};
