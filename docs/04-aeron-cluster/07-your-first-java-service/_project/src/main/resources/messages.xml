<?xml version="1.0" encoding="UTF-8"?>
<!--
  The log and the snapshots keep these bytes, so every later release has to read them. Raise the schema's
  version whenever you add a message or a field. Put a new field after the other fields of its message, with that
  number as its sinceVersion. The README explains how to activate the new version.
-->
<sbe:messageSchema xmlns:sbe="http://fixprotocol.io/2016/sbe" package="bank" id="1" version="1">
  <types>
    <composite name="messageHeader">
      <type name="blockLength" primitiveType="uint16"/>
      <type name="templateId" primitiveType="uint16"/>
      <type name="schemaId" primitiveType="uint16"/>
      <type name="version" primitiveType="uint16"/>
    </composite>
    <composite name="text">
      <type name="length" primitiveType="uint16"/>
      <type name="varData" primitiveType="uint8" length="0" characterEncoding="UTF-8"/>
    </composite>
    <enum name="Status" encodingType="uint8">
      <validValue name="ACCEPTED">0</validValue>
      <validValue name="REJECTED">1</validValue>
      <!-- The command threw an exception, and might have made some of its changes. -->
      <validValue name="FAILED">2</validValue>
      <!-- The client has used a higher correlation ID, so this copy of the command was ignored. -->
      <validValue name="STALE">3</validValue>
      <!-- Another process has claimed the client ID, so this copy of the request was ignored. -->
      <validValue name="FENCED">4</validValue>
      <!-- The correlation ID belongs to a different command, so this one was ignored. -->
      <validValue name="ID_REUSED">5</validValue>
    </enum>
  </types>

  <sbe:message name="Deposit" id="1">
    <field name="clientId" id="1" type="int64"/>
    <field name="correlationId" id="2" type="int64"/>
    <field name="amount" id="3" type="int64"/>
    <field name="token" id="4" type="int64"/>
  </sbe:message>

  <!-- Takes over a client ID, and requests its latest receipt. 101 leaves the low ones for your commands. -->
  <sbe:message name="Claim" id="101">
    <field name="clientId" id="1" type="int64"/>
  </sbe:message>

  <!-- The response to every request. A snapshot has each client's latest one. -->
  <sbe:message name="Receipt" id="2">
    <field name="clientId" id="1" type="int64"/>
    <field name="correlationId" id="2" type="int64"/>
    <field name="balance" id="3" type="int64"/>
    <field name="status" id="4" type="Status"/>
    <data name="command" id="5" type="text"/>
  </sbe:message>

  <sbe:message name="SnapshotToken" id="102">
    <field name="clientId" id="1" type="int64"/>
    <field name="token" id="2" type="int64"/>
  </sbe:message>

  <sbe:message name="SnapshotEnd" id="3">
    <field name="balance" id="1" type="int64"/>
    <field name="receiptCount" id="2" type="int64"/>
    <field name="activeVersion" id="3" type="int32"/>
  </sbe:message>
</sbe:messageSchema>
