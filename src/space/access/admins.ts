/**
 * Who may rotate the key: the devices that the access lists in force name as admins, and the holders of
 * grants (LOCK25). A **grant** is an admin's signed statement that another key is an admin too; it lasts
 * until the next rotation.
 */
import type { StoredKey } from '../../base/stored-keys.ts';
import { fromHex, toBase64Url, toHex } from '../../base/bytes.ts';
import { decode, Writer } from '../../base/codec.ts';
import { catalogueIdOf, type DocumentId, type SpaceId } from '../../base/ids.ts';
import { isFounderOf } from '../../base/space-keys.ts';
import type { Document } from '../../crdt/document/document.ts';
import type { Value } from '../../crdt/value.ts';
import type { ReplicaDriver } from '../../replica/replica-driver.ts';
import {
  adminsIn,
  authorityOf,
  idsOf,
  inForce,
  isByAdmin,
  isUnder,
  type AccessChain,
} from '../../sync/access/access.ts';
import { grantMessage, grantsMax, readGrants, writeGrants, type Grant } from '../../sync/access/grants.ts';
import type { Ciphers } from '../../sync/access/key-rotation.ts';
import {
  areGrantsSigned,
  readIds,
  writeIds,
  type AccessList,
  type PublicKey,
} from '../../sync/access/records.ts';
import type { Device, Platform } from '../runtime/platform.ts';
import { bytesIn } from '../../sync/access/keyring.ts';
import type { Jobs } from '../runtime/jobs.ts';

export interface AccessContext {
  readonly driver: ReplicaDriver;
  readonly platform: Platform;
  /** The jobs of the driver's current replica. */
  readonly jobs: () => Jobs;
  readonly spaceId: SpaceId;
  readonly ciphers: Ciphers;
  readonly firstSecret: Uint8Array | undefined;
  readonly chain: () => AccessChain;
}

/**
 * In the catalogue, by the holder's key: the ids of the access lists in force then, and the chain of grants.
 */
const grantsMap = 'grants' satisfies StoredKey<'catalogue'>;

type Chain = Required<Pick<AccessList, 'signer' | 'before' | 'grants'>>;

export class Admins {
  readonly context: AccessContext;
  readonly catalogueId: DocumentId;
  readonly #device: PublicKey;
  readonly #verified = new Map<string, Chain | undefined>();
  #all = new Map<PublicKey, readonly Grant[]>();
  #inputs: readonly unknown[] = [];

  constructor(context: AccessContext) {
    this.context = context;
    this.catalogueId = catalogueIdOf(context.ciphers.crypto, context.spaceId);
    this.#device = toHex(context.platform.device.deviceKey);
  }

  get catalogue(): Document {
    return this.context.driver.replica.document(this.catalogueId);
  }
  get isOwn(): boolean {
    return this.all.has(this.#device);
  }

  /**
   * Admin devices and recovery codes, each with the grants that its access lists must carry. The same map
   * until that changes.
   */
  get all(): ReadonlyMap<PublicKey, readonly Grant[]> {
    const [chain, map] = [this.context.chain(), this.catalogue.map(grantsMap)];
    const inputs = [chain, ...map.keys().map(key => map.get(key))];
    if (inputs.length === this.#inputs.length && inputs.every((one, at) => one === this.#inputs[at]))
      return this.#all;
    const accessLists = inForce(chain);
    const chains = this.#chains().filter(({ before }) => isUnder(before, accessLists));
    const listed = [this.#device, ...chains.map(authorityOf), ...accessLists.flatMap(adminsIn)]
      .map((signer): Chain => ({ signer, before: idsOf(accessLists), grants: [] }))
      .filter(chain => this.#isAuthorized(chain));
    this.#inputs = inputs;
    return (this.#all = new Map([...chains, ...listed].map(({ signer, grants }) => [signer, grants])));
  }
  /**
   * Every key that could sign an access list in this chain of lists, beside an earlier one if need be
   * (LOCK26).
   */
  get ever(): PublicKey[] {
    return [
      ...this.all.keys(),
      ...this.context.chain().flatMap(adminsIn),
      ...this.#chains().map(({ signer }) => signer),
    ];
  }

  /** False unless `issuer` is an admin. */
  async grant(
    holder: PublicKey,
    issuer: Pick<Device, 'deviceKey' | 'sign'> = this.context.platform.device,
  ): Promise<boolean> {
    const { driver, spaceId } = this.context;
    const [chain, under] = [this.all.get(toHex(issuer.deviceKey)), idsOf(inForce(this.context.chain()))];
    if (chain === undefined || chain.length >= grantsMax) return false;
    if (this.all.has(holder)) return true;
    const signature = await issuer.sign(grantMessage(spaceId, under, holder));
    const writer = new Writer();
    writeIds(writer, under);
    writeGrants(writer, [...chain, { issuer: toHex(issuer.deviceKey), signature }]);
    if (!driver.isClosed)
      driver.transact(this.catalogueId, document =>
        document.map(grantsMap).set(holder, toBase64Url(writer.finish())),
      );
    return this.all.has(holder);
  }

  #isAuthorized(chain: Chain): boolean {
    const [{ ciphers, driver, firstSecret }, accessChain] = [this.context, this.context.chain()];
    if (chain.before.length > 0)
      return chain.before.every(id => idsOf(accessChain).includes(id)) && isByAdmin(chain, accessChain);
    if (accessChain.length > 0 || driver.replica.gate !== undefined || firstSecret === undefined)
      return false;
    return isFounderOf(ciphers.crypto, firstSecret, fromHex(authorityOf(chain)));
  }
  #chains(): Chain[] {
    const map = this.catalogue.map(grantsMap);
    return map.keys().flatMap(holder => {
      const chain = this.readChain(holder, map.get(holder));
      return chain !== undefined && this.#isAuthorized(chain) ? chain : [];
    });
  }
  /** The holder's grants, as stored in the catalogue. Empty if there are none. */
  grantsOf(holder: PublicKey): string {
    const value = this.catalogue.map(grantsMap).get(holder);
    return typeof value === 'string' ? value : '';
  }

  /** Checks the signatures, and not whether the first issuer is an admin. */
  readChain(signer: string, value: Value | undefined): Chain | undefined {
    if (typeof value !== 'string' || !/^[0-9a-f]{64}$/.test(signer)) return undefined;
    if (!this.#verified.has(signer + value)) {
      const read = decode(bytesIn(value), reader => ({
        signer,
        before: readIds(reader),
        grants: readGrants(reader),
      }));
      const holds = read.ok && areGrantsSigned(this.context.ciphers.curves, this.context.spaceId, read.value);
      this.#verified.set(signer + value, holds ? read.value : undefined);
    }
    return this.#verified.get(signer + value);
  }
}
