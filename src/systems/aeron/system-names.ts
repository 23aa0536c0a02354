import type { Scenario, System } from '../../sim/index.ts';
import { clusterSystem, type Application } from './cluster.ts';
import { clusterInvariants } from './invariants.ts';
import { auction } from './services/auction.ts';
import { echo } from './services/echo.ts';
import { timedAuction } from './services/timed-auction.ts';

const applications: Readonly<Record<string, Application>> = { echo, auction, 'timed-auction': timedAuction };

interface Setup {
  readonly application: Application;
  readonly members: number;
  readonly retries: boolean;
}

/** Reads a name such as `aeron-auction`, `aeron-auction-of-2` or `aeron-auction-without-retries`. Undefined if it is not an Aeron system. */
export function parseAeronSystemName(name: string): Setup | undefined {
  const [, of = '', members = '3', without] =
    /^aeron-([a-z-]+?)(?:-of-([1-7]))?(-without-retries)?$/.exec(name) ?? [];
  if (!Object.hasOwn(applications, of)) return undefined;
  return { application: applications[of]!, members: Number(members), retries: without === undefined };
}

/**
 * Builds the system that a scenario names.
 *
 * @throws Error that lists the valid names if no system has this one
 */
export function systemFor({ system: name }: Pick<Scenario, 'system'>): System {
  const setup = parseAeronSystemName(name);
  if (setup === undefined)
    throw new Error(
      `There is no Aeron system called “${name}”. Write: ${aeronSystemNames.map((known) => `system ${known}`).join(', or: ')}.`,
    );
  const { application, members, retries } = setup;
  return { ...clusterSystem(application, { members, retries }), always: clusterInvariants() };
}

export const aeronSystemNames: readonly string[] = Object.keys(applications).map((of) => `aeron-${of}`);
