import { RoleDiagram } from '../../features/panels/roles/lazy.js';
import { SHOWS_ROLES_DRAFT_KEY } from '../../features/panels/roles/shows-roles.js';
import { lazyComponent } from '../../ui/lazy-component.js';
import { usePersistedDraft } from '../../ui/use-draft.js';

const VoteTable = lazyComponent(
  async () => (await import('../../diagrams/log/vote-table.js')).VoteTable,
);

export function VotesTab() {
  const [showsRoles] = usePersistedDraft(SHOWS_ROLES_DRAFT_KEY);
  return showsRoles === true ? <RoleDiagram /> : <VoteTable />;
}
