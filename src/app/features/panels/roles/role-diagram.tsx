import { roleOrStatusOf } from '../../../../core/server/raft-server.js';
import { roleWords } from '../../../../i18n/catalogs/roles.js';
import { roleChangesOf } from '../../../../teaching/explain/role-changes.js';
import { roleRemarksOf } from '../../../../teaching/explain/role-remarks.js';
import { visibleHighlight } from '../../../store/playback/visible-highlight.js';
import {
  useAppState,
  useLocalizedCatalog,
  useWords,
  useWorldIgnoringTimers,
} from '../../../ui/app-context.js';
import { termColorClass } from '../../../ui/formatting.js';
import { RoleIcon } from '../../../ui/icons.js';
import type { Markup } from '../../../ui/jsx/jsx-runtime.js';
import { RoleArrows } from './role-arrows.js';
import './role-diagram.css';

const ROLES = ['follower', 'candidate', 'leader'] as const;

/** The diagram as a stop's picture, in the room of the logs. */
export function RolePicture(): Markup {
  return (
    <div className="role-picture">
      <RoleDiagram />
    </div>
  );
}

/** Figure 4 of the Raft paper, with each server on its role and the arrows of the latest move highlighted. */
export function RoleDiagram() {
  const words = useLocalizedCatalog(roleWords);
  const { roles, term, facts } = useWords();
  const { servers } = useWorldIgnoringTimers();
  const events = useAppState((state) => (state.span ?? visibleHighlight(state))?.events);
  const changes = events?.flatMap(roleChangesOf) ?? [];
  return (
    <section className="role-diagram" aria-label={words.title}>
      <div className="role-figure" data-crowded={servers.length > 6}>
        {ROLES.map((role) => (
          <div key={role} className="role-box" data-role={role}>
            <b>
              <RoleIcon role={role} /> {roles[role]}
            </b>
            <ul aria-label={roles[role]}>
              {servers
                .filter((server) => roleOrStatusOf(server) === role)
                .map((server) => (
                  <li
                    key={server.id}
                    className={termColorClass(server.node.currentTerm)}
                    data-moved={changes.some(({ node }) => node === server.id)}
                    data-has-remark={roleRemarksOf(server).length > 0}
                  >
                    <span translate="no">{server.id}</span>
                    <span className="in-words"> {term(server.node.currentTerm)}</span>
                  </li>
                ))}
            </ul>
          </div>
        ))}
        <RoleArrows changes={changes} />
      </div>
      {[...new Set(servers.flatMap(roleRemarksOf))].map((remark) => {
        const ids = servers
          .filter((one) => roleRemarksOf(one).includes(remark))
          .map(({ id }) => id);
        return (
          <p key={remark} className="caption">
            {words.remarks[remark](facts.grammar.list(ids), ids.length)}
          </p>
        );
      })}
    </section>
  );
}
