/** The scenarios about changing the members. */
export const enMembershipScenarios = {
  'dead-newcomer': {
    title: 'A new member that is down',
    about: 'Does a second server make a cluster safer right away?',
    watch:
      'S1 commits x = 1 alone. Then it adds S2, which is down. A majority is now 2 of 2, so nothing more can be committed. S1 can’t even remove S2, because the first change has not finished.',
  },
  'remove-the-dead': {
    title: 'Removing crashed servers',
    about: 'Two of three are down. Can the third remove them?',
    watch:
      'S1 tries to become the only member. But that change needs a majority of the old members, too. Neither the change nor x = 1 is committed until S2 is back.',
  },
  'change-undone': {
    title: 'A change is undone',
    about: 'Must a configuration be committed to take effect?',
    watch:
      'S1 is cut off and adds S4. Its configuration immediately has four members, while S2 and S3 still use the old one. They elect S3, which overwrites the uncommitted change. S1 then reverts to three members.',
    products:
      'etcd differs from the paper here: a configuration takes effect only once it is applied, so it is never undone.',
  },
  'two-majorities': {
    title: 'Two majorities',
    about: 'During a change, are three of five servers enough?',
    watch:
      'S1 replaces S2 and S3 with S4 and S5. Three of five servers have x = 1, but only one of them is an old member. The write is committed only when S2 and S3 can be reached again. Both are shut down after the change.',
  },
  'learner-votes': {
    title: 'A learner votes',
    about: 'S3 has been promoted, but doesn’t know it.',
    watch:
      'S1 promotes S3 and crashes. The promotion has reached only S2, which needs S3’s vote. S3 still thinks it is a learner, but votes anyway. Otherwise, the two remaining voters could not elect a leader.',
  },
  'stranger-vote': {
    title: 'A vote for a stranger',
    about: 'Does a server vote only for members that it knows?',
    watch:
      'S1 adds S3 and crashes before S2 hears of it. S2 can’t win without S1, and S3 can’t win without S2. S3 is not in S2’s configuration, but S2 votes for it anyway. Otherwise, no leader could be elected.',
    products:
      'hashicorp/raft differs from the paper here: it denies its vote to a candidate that is not in its configuration.',
  },
  'two-changes': {
    title: 'Two leaders, one change each',
    about: 'Are single-server changes always safe?',
    watch:
      'S1 is cut off and removes S2. S2 is elected, and a bug lets it remove S1 at once. It commits that change with S3’s help. S1 then wins with S4’s vote, although it lacks that committed change. The fix: a new leader must commit an entry from its own term before changing the membership.',
  },
  'add-first': {
    title: 'Replacing a crashed server',
    about: 'Adding the new server first can stall the cluster.',
    watch:
      'S3 has crashed, and S4 is added but fails to start. Two of four is not a majority, so nothing is committed. If you remove the crashed server first, S1 and S2 are a majority at every step.',
  },
  'remove-first': {
    title: 'Replacing a healthy server',
    about: 'Removing the old server first can stall the cluster.',
    watch:
      'S3 is removed, and S2 crashes before S4 is added. S3 is running but no longer counts, so nothing is committed. To replace a healthy server, add the new one first: four members can tolerate a crash, but two can’t.',
  },
  'removed-server': {
    title: 'A removed server keeps running',
    about: 'Does a removed server know that it should keep quiet?',
    watch:
      'S3 never gets the entry that removes it. It gets no more heartbeats, so it keeps starting elections. It can’t win, but its higher terms depose the leader again and again. With CheckQuorum, the others would ignore its vote requests.',
  },
};
