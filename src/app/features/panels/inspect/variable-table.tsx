import { FIGURE_2_RULES } from '../../../../core/raft/rules.js';
import { roleOrStatusOf, type RaftServer } from '../../../../core/server/raft-server.js';
import { findServer, rulesOf, type World } from '../../../../core/simulation/world.js';
import { nodeInspectorWords } from '../../../../i18n/catalogs/node-inspector.js';
import {
  NO_VALUE,
  UNKNOWN_VALUE,
  variableRowsOf,
  type VariableCell,
  type VariableRow,
  type VariableValue,
} from '../../../../teaching/explain/variable-table.js';
import {
  useAppState,
  useLocalizedCatalog,
  useShowsRealServers,
  useUnrecordedFields,
  useWords,
} from '../../../ui/app-context.js';
import { RoleIcon } from '../../../ui/icons.js';
import { useNodePerspective } from '../../../ui/use-node-view.js';
import type { Markup } from '../../../ui/jsx/jsx-runtime.js';
import { useHighlightOnHoverProps, type PointedName } from '../../../ui/use-pointed-name.js';
import { FieldName } from './field-name.js';
import { TimerRow } from './timer-row.js';

/** With more servers, a column has no room for the icon of a role. */
const MAX_SERVERS_WITH_ICONS = 7;

/** All servers' variables, with the differences between two worlds as old → new. One server's view shows what it has learned about the others. */
export function VariableTable({
  before,
  after,
}: {
  readonly before: World;
  readonly after: World;
}): Markup {
  const words = useLocalizedCatalog(nodeInspectorWords);
  const viewer = useNodePerspective()?.knowledge;
  const rows = variableRowsOf(before, after, useUnrecordedFields(), viewer);
  const { servers } = after;
  const hasDisk = after.preset !== 'memory-only';
  const mayDiffer =
    useShowsRealServers() ||
    servers.some(({ id }) => rulesOf(after, id).stateAfterCrash !== FIGURE_2_RULES.stateAfterCrash);
  const isOnDisk = (row: VariableRow): boolean => hasDisk && row.isPersistent;
  return (
    <div className="variables" style={{ '--lines': rows.length + (mayDiffer ? 3 : 2) }}>
      <table aria-label={words.table.title}>
        <colgroup>
          <col className="storage-column" />
          <col className="variable-column" />
        </colgroup>
        <thead>
          <tr>
            <th scope="col" colSpan={2}>
              <span className="in-words">{words.table.variable}</span>
            </th>
            {servers.map((server) => (
              <ServerHeading
                key={server.id}
                server={server}
                showsRole={viewer === undefined || server.id === viewer.node}
                hasIcon={servers.length <= MAX_SERVERS_WITH_ICONS}
              />
            ))}
          </tr>
        </thead>
        <TimerRow />
        {hasDisk && (
          <RowGroup title={words.persistent} rows={rows.filter(isOnDisk)} world={after} />
        )}
        <RowGroup
          title={words.volatile}
          rows={rows.filter((row) => !isOnDisk(row))}
          world={after}
        />
      </table>
      {mayDiffer && (
        <p className="faint">{hasDisk ? words.table.diskMayDiffer : words.table.noDisk}</p>
      )}
    </div>
  );
}

function ServerHeading({
  server,
  showsRole,
  hasIcon,
}: {
  readonly server: RaftServer;
  readonly showsRole: boolean;
  readonly hasIcon: boolean;
}): Markup {
  const { roles } = useWords();
  const { id } = server;
  const role = roleOrStatusOf(server);
  const isSelected = useAppState(
    ({ selection }) => selection?.kind === 'node' && selection.id === id,
  );
  return (
    <th
      scope="col"
      className={isSelected ? 'selected' : undefined}
      title={id}
      {...useHighlightOnHoverProps({ kind: 'server', id })}
    >
      {showsRole && hasIcon && <RoleIcon role={role} />}
      <span translate="no">{id}</span>
      {showsRole && <span className="in-words">{` ${roles[role]}`}</span>}
    </th>
  );
}

function RowGroup({
  title,
  rows,
  world,
}: {
  readonly title: string;
  readonly rows: readonly VariableRow[];
  readonly world: World;
}): Markup {
  return (
    <tbody>
      {rows.map((row, i) => {
        const name = row.leader === undefined ? row.name : `${row.leader}.${row.name}`;
        return (
          <tr key={name} className={row.name === 'nextIndex' ? 'first-of-leader' : undefined}>
            {i === 0 && (
              <th scope="rowgroup" rowSpan={rows.length}>
                <span>{title}</span>
              </th>
            )}
            <th scope="row">
              <FieldName field={row.field}>{name}</FieldName>
            </th>
            {row.cells.map((cell) => (
              <ValueCell key={cell.id} cell={cell} target={targetOf(row, cell, world)} />
            ))}
          </tr>
        );
      })}
    </tbody>
  );
}

/** Shows a missing value as ∅ in "old → new", because the usual dash would look like part of the arrow. */
const besideArrow = (value: VariableValue): VariableValue => (value === NO_VALUE ? '∅' : value);

function ValueCell({
  cell: { old, value },
  target,
}: {
  readonly cell: VariableCell;
  readonly target: PointedName | null;
}): Markup {
  const { table, none } = useLocalizedCatalog(nodeInspectorWords);
  const spoken = (one: VariableValue): string => {
    if (one === NO_VALUE) return none;
    return one === UNKNOWN_VALUE ? table.unknown : String(one);
  };
  return (
    <td
      aria-label={old === null ? spoken(value) : table.changed(spoken(old), spoken(value))}
      {...useHighlightOnHoverProps(target)}
    >
      <div translate="no" className={value === NO_VALUE ? 'faint' : undefined}>
        {old === null ? (
          value
        ) : (
          <mark>
            <span>{`${besideArrow(old)}→`}</span>
            <wbr />
            <b>{besideArrow(value)}</b>
          </mark>
        )}
      </div>
    </td>
  );
}

/** Returns what to highlight in the diagrams when the user points at a value. */
function targetOf(
  { name, leader }: VariableRow,
  { id, value }: VariableCell,
  world: World,
): PointedName | null {
  if (typeof value === 'string')
    return findServer(world, value) ? { kind: 'server', id: value } : null;
  if (name === 'currentTerm') return { kind: 'term', term: value };
  if (name === 'nextIndex' || name === 'matchIndex')
    return leader === undefined ? null : { kind: name, leader, follower: id };
  const index = name === 'log.lastTerm' ? (findServer(world, id)?.node.log.length ?? 0) : value;
  return { kind: 'indexes', ids: [id], from: index, to: index };
}
