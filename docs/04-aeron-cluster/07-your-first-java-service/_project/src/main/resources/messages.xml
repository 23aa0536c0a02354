<?xml version="1.0" encoding="UTF-8"?>
<!--
  The log and the snapshots keep these bytes, so every later release has to read them. To add a field, put it
  last in its message, raise the schema's version, and give the field that number as its sinceVersion.
-->
<sbe:messageSchema xmlns:sbe="http://fixprotocol.io/2016/sbe" package="bank" id="1" version="0">
  <types>
    <composite name="messageHeader">
      <type name="blockLength" primitiveType="uint16"/>
      <type name="templateId" primitiveType="uint16"/>
      <type name="schemaId" primitiveType="uint16"/>
      <type name="version" primitiveType="uint16"/>
    </composite>
    <enum name="Status" encodingType="uint8">
      <validValue name="ACCEPTED">0</validValue>
      <validValue name="REJECTED">1</validValue>
      <!-- The command threw an exception, and might have made some of its changes. -->
      <validValue name="FAILED">2</validValue>
      <!-- The client has used a higher correlation ID, so this copy of the command was ignored. -->
      <validValue name="STALE">3</validValue>
    </enum>
  </types>

  <sbe:message name="Deposit" id="1">
    <field name="clientId" id="1" type="int64"/>
    <field name="correlationId" id="2" type="int64"/>
    <field name="amount" id="3" type="int64"/>
  </sbe:message>

  <!-- Requests a client's latest receipt. Its ID leaves the low ones for your commands. -->
  <sbe:message name="ReceiptQuery" id="100">
    <field name="clientId" id="1" type="int64"/>
  </sbe:message>

  <!-- The response to every request. A snapshot has each client's latest one, followed by SnapshotEnd. -->
  <sbe:message name="Receipt" id="2">
    <field name="clientId" id="1" type="int64"/>
    <field name="correlationId" id="2" type="int64"/>
    <field name="balance" id="3" type="int64"/>
    <field name="status" id="4" type="Status"/>
  </sbe:message>

  <sbe:message name="SnapshotEnd" id="3">
    <field name="balance" id="1" type="int64"/>
    <field name="receiptCount" id="2" type="int64"/>
  </sbe:message>
</sbe:messageSchema>
